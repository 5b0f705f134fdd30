apiVersion: v1
kind: ServiceAccount
metadata: {name: coredns, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "system:coredns"}
rules:
  - {apiGroups: [""], resources: [endpoints, services, pods, namespaces], verbs: [list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "system:coredns"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:coredns"}
subjects: [{kind: ServiceAccount, name: coredns, namespace: kube-system}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: coredns, namespace: kube-system}
data:
  empty: "# CoreDNS would log a warning at each reload if an import matched no file.\n"
  Corefile: |
    .:53 {
      errors
      ready
      health {
        lameduck 3s
      }
      kubernetes cluster.local in-addr.arpa {
        pods insecure
        fallthrough in-addr.arpa
      }
      # A pod's resolv.conf is a copy from its start, so each node's agent keeps this file up to date instead.
      import /etc/node/forward
      reload 4s
      loadbalance
    }
    # The ingress module adds the site's domain.
    import /etc/site/*.server
---
# Each node answers its own pods' queries, so DNS is not affected by the loss of another host.
apiVersion: v1
kind: Service
metadata:
  name: kube-dns
  namespace: kube-system
  labels: {k8s-app: kube-dns}
spec:
  clusterIP: ${dnsAddress}
  internalTrafficPolicy: Local
  selector: {k8s-app: kube-dns}
  # The pods listen on port 53 too, because NetworkPolicies name the pod's port.
  ports:
    - {name: dns, port: 53, protocol: UDP}
    - {name: dns-tcp, port: 53, protocol: TCP}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: coredns, namespace: kube-system}
spec:
  selector:
    matchLabels: {k8s-app: kube-dns}
  updateStrategy:
    # With a smaller surge, the pod for a lost node could hold up the others.
    rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}
  template:
    metadata:
      labels: {k8s-app: kube-dns}
    spec:
      serviceAccountName: coredns
      priorityClassName: system-node-critical
      dnsPolicy: Default
      tolerations: [{operator: Exists}]
      terminationGracePeriodSeconds: 5
      containers:
        - name: coredns
          image: ${dnsImage}
          args: [-conf, /etc/coredns/Corefile]
          resources:
            requests: {cpu: 50m, memory: 40Mi}
          readinessProbe:
            httpGet: {path: /ready, port: 8181}
            periodSeconds: 2
            timeoutSeconds: 5
          # A minute is long enough for a node that is only busy.
          livenessProbe:
            httpGet: {path: /health, port: 8080}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          securityContext:
            runAsUser: 65532
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            # The official binary has this file capability, and cannot be executed without it.
            capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
          volumeMounts:
            - {name: config, mountPath: /etc/coredns}
            - {name: node, mountPath: /etc/node, readOnly: true}
            - {name: site, mountPath: /etc/site}
      volumes:
        - name: site
          projected:
            sources:
              - configMap: {name: coredns, items: [{key: empty, path: empty.server}]}
              - configMap: {name: coredns-site, optional: true}
        - {name: config, configMap: {name: coredns}}
        - {name: node, hostPath: {path: ${dnsDirectory}, type: Directory}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: reserved-host-ports.bowline.io}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  matchConditions:
    - {name: pod-network, expression: "!object.spec.?hostNetwork.orValue(false)"}
  validations:
    - expression: >-
        (object.spec.containers + object.spec.?initContainers.orValue([])).all(container,
          container.?ports.orValue([]).all(port, !(port.?hostPort.orValue(0) in ${reservedPorts})))
      message: "The hosts use the ports ${reservedPorts}. Choose another hostPort."
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: reserved-host-ports.bowline.io}
spec:
  policyName: reserved-host-ports.bowline.io
  validationActions: [Deny]
---
# What NodeRestriction would still allow the kubelet of a stolen host. An update of the status can change metadata too.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: kubelets.bowline.io}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [nodes, nodes/status]}
  matchConditions:
    - {name: host, expression: "request.userInfo.groups.exists(group, group.startsWith('bowline:host:'))"}
  variables:
    - {name: created, expression: "request.operation == 'CREATE'"}
    - {name: host, expression: "object.metadata.?labels[?'bowline.io/host'].orValue('')"}
  validations:
    - expression: >-
        ('bowline:host:' + variables.host) in request.userInfo.groups ||
          (!variables.created && variables.host == oldObject.metadata.?labels[?'bowline.io/host'].orValue(''))
      message: A kubelet must label its node with the id of its own host.
    - expression: object.metadata.?labels[?'kubernetes.io/hostname'].orValue(object.metadata.name) == object.metadata.name
      message: A kubelet must label its node with its own name.
    - expression: >-
        object.metadata.?finalizers.orValue([]) == (variables.created ? [] : oldObject.metadata.?finalizers.orValue([]))
      message: A kubelet cannot change the finalizers of its node.
    - expression: >-
        object.metadata.?ownerReferences.orValue([]) ==
          (variables.created ? [] : oldObject.metadata.?ownerReferences.orValue([]))
      message: A kubelet cannot change the owners of its node.
    - expression: >-
        variables.created || object.?spec.?unschedulable.orValue(false) == oldObject.?spec.?unschedulable.orValue(false)
      message: A kubelet cannot cordon or uncordon its node.
    - expression: >-
        object.metadata.?annotations[?'bowline.io/maintenance'] ==
          (variables.created ? optional.none() : oldObject.metadata.?annotations[?'bowline.io/maintenance'])
      message: A kubelet cannot begin or end the maintenance of its node.
    # The agents cache all nodes and pods, so one host must not be able to make them arbitrarily large or many.
    - expression: >-
        size(object.metadata.?labels.orValue({})) + size(object.metadata.?annotations.orValue({}))
          + size(object.?spec.?taints.orValue([])) <= 1000
      message: A kubelet cannot give its node more than 1000 labels, annotations and taints.
    - expression: "!quantity(object.?status.?allocatable.?pods.orValue('0')).isGreaterThan(quantity('${maxPods}'))"
      message: A kubelet cannot run more than ${maxPods} pods. Lower --max-pods.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: kubelets.bowline.io}
spec:
  policyName: kubelets.bowline.io
  validationActions: [Deny]
---
# Keeps what kubelets report small enough for the agents, and readable. The managed fields grow with the rest of the object.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: kubelet-reports.bowline.io}
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [nodes, nodes/status, pods/status, persistentvolumeclaims/status]
  matchConditions:
    - {name: host, expression: "request.userInfo.groups.exists(group, group.startsWith('bowline:host:'))"}
  validations:
    - expression: >-
        request.kind.kind == 'Node' || (object.metadata.?annotations == oldObject.metadata.?annotations
          && object.metadata.?finalizers == oldObject.metadata.?finalizers)
      message: A kubelet cannot change the annotations or finalizers of a pod or a claim.
    - expression: >-
        size(bytes('%s'.format([object]))) <= 131072 + 4 * size(bytes('%s%s%s'.format(
          [object.?spec.orValue({}), object.metadata.?labels.orValue({}), object.metadata.?annotations.orValue({})])))
      message: A kubelet cannot report a status of this size.
    # The API server stores such a time, but then cannot parse it in any patch of the object. A message cannot match,
    # because its quotes are escaped.
    - expression: >-
        !'%s%s%s'.format([object.?status.orValue({}), object.?spec.?taints.orValue([]), object.metadata.?managedFields.orValue([])])
          .matches('(ime|At|Added)":"[-0-9][0-9]{4,}-')
      message: A kubelet cannot report a time outside the years 0 to 9999.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: kubelet-reports.bowline.io}
spec:
  policyName: kubelet-reports.bowline.io
  validationActions: [Deny]
---
# With the right labels, the mirror pod of a static pod would receive the traffic of any Service.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: mirror-pods.bowline.io}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  validations:
    - expression: "!request.userInfo.groups.exists(group, group.startsWith('bowline:host:'))"
      message: A kubelet cannot create pods. Use a DaemonSet instead of a static pod.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: mirror-pods.bowline.io}
spec:
  policyName: mirror-pods.bowline.io
  validationActions: [Deny]
