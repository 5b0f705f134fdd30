title: Guestbook
theme: light
allowPosting: true
replicas: 2
port: 8080
ingress:
  enabled: true
  domain: site.internal
database:
  size: 1Gi
