# Kubernetes cannot revoke certificates. Each node certificate therefore has a group that names its host, and the first
# authorizer denies hosts that are no longer in the cluster: its webhook does not exist, and failure means denial.
# It also denies the kubeconfigs that have ended. One that is newer than this file is left to RBAC.
# The API server reloads this file when it changes.
apiVersion: apiserver.config.k8s.io/v1
kind: AuthorizationConfiguration
authorizers:
  - type: Webhook
    name: removed-nodes
    webhook:
      timeout: 1s
      subjectAccessReviewVersion: v1
      matchConditionSubjectAccessReviewVersion: v1
      failurePolicy: Deny
      connectionInfo: {type: KubeConfigFile, kubeConfigFile: ${config}/removed-nodes.conf}
      matchConditions:
        - expression: >-
            request.groups.exists(g, g.startsWith('${prefix}') && !(g in [${groups}]))
            || (request.user.startsWith('${userPrefix}') && request.user <= '${userPrefix}${newest}'
            && !(request.user in [${users}]))
  - {type: Node, name: node}
  - {type: RBAC, name: rbac}
