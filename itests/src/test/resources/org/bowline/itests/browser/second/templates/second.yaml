apiVersion: apps/v1
kind: Deployment
metadata: {name: second}
spec:
  replicas: 3
  selector:
    matchLabels: {app: second}
  template:
    metadata:
      labels: {app: second}
    spec:
      terminationGracePeriodSeconds: 1
      topologySpreadConstraints:
        - {topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: second}}}
      containers:
        - name: web
          image: example.com/busybox:1
          command:
            - sh
            - -ec
            - |
              mkdir /tmp/cgi-bin
              echo Second >/tmp/index.html
              printf '#!/bin/sh\necho\necho $HTTP_X_FORWARDED_FOR\n' >/tmp/cgi-bin/client
              chmod +x /tmp/cgi-bin/client
              exec httpd -f -p 8080 -h /tmp
          readinessProbe: {httpGet: {port: 8080}, periodSeconds: 2, timeoutSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: second}
spec:
  selector: {app: second}
  ports: [{port: 8080}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: second}
spec:
  rules:
    - host: {{ .Values.host }}
      http:
        paths: [{path: /, pathType: Prefix, backend: {service: {name: second, port: {number: 8080}}}}]
