title: Guestbook
theme: light
allowPosting: true
replicas: 2
port: 8080
database:
  size: 1Gi
