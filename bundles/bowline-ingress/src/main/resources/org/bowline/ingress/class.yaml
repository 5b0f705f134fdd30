apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: traefik
  labels: {app.kubernetes.io/managed-by: bowline}
  annotations:
    ingressclass.kubernetes.io/is-default-class: "true"
    bowline.io/domain: "${domain}"
spec:
  controller: traefik.io/ingress-controller
