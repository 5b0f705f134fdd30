apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ledger}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Mi}
---
apiVersion: v1
kind: Pod
metadata: {name: ledger}
spec:
  nodeSelector: {kubernetes.io/hostname: edge-1}
  containers:
    - name: ledger
      image: example.com/busybox:1
      command: [sh, -c, "trap 'exit 0' TERM; sleep 86400 & wait $!"]
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: ledger}}]
