# Admission policies that limit the editors and the service accounts of a namespace.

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
---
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
---
# A pod with a system priority class evicts those of other applications. Controllers create most pods, so this depends
# on the namespace and not on the user. The plans of applications recognise this policy by its name.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: system-priority.bowline.io}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    namespaceSelector:
      matchExpressions: [{key: pod-security.kubernetes.io/enforce, operator: In, values: [baseline, restricted]}]
  validations:
    - expression: "!object.spec.?priorityClassName.orValue('').startsWith('system-')"
      reason: Forbidden
      message: "A system priority class needs a namespace with the Pod Security level privileged. Use another class."
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: system-priority.bowline.io}
spec:
  policyName: system-priority.bowline.io
  validationActions: [Deny]
---
# Traefik merges the Ingresses of all namespaces, and prefers the longer rule or the higher priority.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: ingress-hosts.bowline.io}
spec:
  paramKind: {apiVersion: networking.k8s.io/v1, kind: IngressClass}
  matchConstraints:
    resourceRules:
      - apiGroups: [networking.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [ingresses, ingresses/status] # an update of the status can change annotations
  matchConditions:
    - name: editor
      expression: >-
        !authorizer.group('networking.k8s.io').resource('ingresses').namespace('kube-system')
          .check(request.operation == 'CREATE' ? 'create' : 'update').allowed()
  variables:
    - name: own
      expression: "request.namespace + '.' + params.metadata.?annotations[?'bowline.io/domain'].orValue('')"
    - name: oldRules
      expression: "oldObject == null ? [] : oldObject.spec.?rules.orValue([])"
    - name: changedRules
      expression: "object.spec.?rules.orValue([]).filter(rule, !(rule in variables.oldRules))"
    - name: annotations
      expression: "object.metadata.?annotations.orValue({})"
    - name: oldAnnotations
      expression: "oldObject == null ? {} : oldObject.metadata.?annotations.orValue({})"
  validations:
    - expression: >-
        variables.changedRules.all(rule, has(rule.host) && !rule.host.startsWith('*')
          && (('.' + rule.host).endsWith('.' + variables.own)
            || variables.oldRules.exists(old, old.?host.orValue('') == rule.host)))
      reason: Forbidden
      messageExpression: >-
        'Use the host name ' + variables.own + ' or one below it. Other rules need a kubeconfig for all namespaces.'
    # Traefik's rules quote paths with backticks.
    - expression: >-
        variables.changedRules.all(rule, rule.?http.?paths.orValue([]).all(one, !one.?path.orValue('').contains('`')))
      reason: Forbidden
      message: "A path cannot contain a backtick."
    - expression: >-
        !has(object.spec.defaultBackend)
          || (oldObject != null && object.spec.?defaultBackend == oldObject.spec.?defaultBackend)
      reason: Forbidden
      message: "Setting a defaultBackend needs a kubeconfig for all namespaces. Use a rule with a host name."
    # Removals count too, because Bowline's copy of an Ingress for any host name relies on its low priority.
    - expression: >-
        [dyn(variables.annotations), dyn(variables.oldAnnotations)].all(keys, keys.all(key,
          !key.lowerAscii().startsWith('traefik.ingress.kubernetes.io/router.')
            || variables.annotations[?key] == variables.oldAnnotations[?key]))
      reason: Forbidden
      message: "Changing Traefik's router annotations needs a kubeconfig for all namespaces."
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: ingress-hosts.bowline.io}
spec:
  policyName: ingress-hosts.bowline.io
  paramRef:
    selector: {matchLabels: {app.kubernetes.io/managed-by: bowline}}
    parameterNotFoundAction: Allow # the site has its own controller, and no domain
  validationActions: [Deny]
