apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  serviceName: web
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 65534, fsGroup: 65534}
      containers:
        - name: web
          image: example.com/busybox:1
          command: [/bin/busybox, sh, -c, "echo Started | /bin/busybox tee -a /data/log /files/log; exec /bin/busybox httpd -f -p 8080"]
          volumeMounts: [{name: data, mountPath: /data}, {name: files, mountPath: /files}]
  volumeClaimTemplates:
    {{- range list "data" "files" }}
    - metadata: {name: {{ . }}}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Mi}}
    {{- end }}
