# Bowline runs Helm as cluster-admin, and Helm applies whatever its records contain at a rollback or an uninstallation.
# Only those who control kube-system anyway may therefore change them. Helm finds its records by label and by name.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: helm-records.bowline.io}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE, DELETE], resources: [secrets]}]
  matchConditions:
    - name: record
      expression: >-
        [object, oldObject].exists(secret, secret != null
          && (secret.metadata.name.startsWith('sh.helm.release.')
            || secret.metadata.?labels.?owner.orValue('') in ['helm', 'bowline']))
  validations:
    - expression: >-
        authorizer.group('').resource('secrets').namespace('kube-system')
          .check(request.operation == 'DELETE' ? 'delete' : 'update').allowed()
      reason: Forbidden
      message: "Changing a Helm release needs a kubeconfig for all namespaces. Use one, or the Applications page."
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: helm-records.bowline.io}
spec:
  policyName: helm-records.bowline.io
  validationActions: [Deny]
