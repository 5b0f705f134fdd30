# A page on every node. It lists each start on that node, from a volume that an upgrade keeps.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: hello
spec:
  selector:
    matchLabels: {app: hello}
  template:
    metadata:
      labels: {app: hello}
    spec:
      containers:
        - name: web
          image: example.org/hello:1
          command: [/bin/busybox, sh, /etc/hello/start.sh]
          env:
            - name: NODE
              valueFrom:
                fieldRef: {fieldPath: spec.nodeName}
          ports:
            - {name: http, containerPort: 80}
          readinessProbe:
            httpGet: {path: /, port: http}
          volumeMounts:
            - {name: script, mountPath: /etc/hello}
            - {name: data, mountPath: /data}
      volumes:
        - name: script
          configMap: {name: hello}
        - name: data
          persistentVolumeClaim: {claimName: hello}
---
apiVersion: v1
kind: Service
metadata:
  name: hello
spec:
  type: LoadBalancer
  selector: {app: hello}
  ports:
    - {name: http, port: 8080, targetPort: http}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: hello
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 1Mi}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: hello
data:
  start.sh: |
    read -r version </version
    echo "Version $version starts on $NODE"
    echo "<p>Hello from version $version on $NODE</p>" >>/data/index.html
    trap exit TERM
    /bin/busybox httpd -f -v -p 80 -h /data &
    wait
