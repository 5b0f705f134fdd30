apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: deny}
webhooks:
  - name: deny.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {url: "${url}", caBundle: "${ca}"}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
    matchConditions: [{name: forbidden, expression: "object.metadata.name == 'forbidden'"}]
