# The nodes reach the API through the Service default/kubernetes, so an editor of that namespace must not change it.
# The objects are matched instead of the request, which has no name when a collection is deleted.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: api-service.bowline.io}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE, DELETE], resources: [services]}]
  matchConditions:
    - name: api
      expression: >-
        request.namespace == 'default'
          && [object, oldObject].exists(service, service != null && service.metadata.name == 'kubernetes')
  validations:
    - expression: >-
        authorizer.group('').resource('services').namespace('kube-system')
          .check(request.operation == 'DELETE' ? 'delete' : 'update').allowed()
      reason: Forbidden
      message: "Changing the Service of the Kubernetes API needs a kubeconfig for all namespaces."
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: api-service.bowline.io}
spec:
  policyName: api-service.bowline.io
  validationActions: [Deny]
