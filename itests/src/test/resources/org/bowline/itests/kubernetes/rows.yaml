apiVersion: v1
kind: Namespace
metadata: {name: "${namespace}"}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: "${namespace}", annotations: {volume.kubernetes.io/selected-node: "${node}"}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
# Only mounts the volume. The tests read and write through this pod.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: rows, namespace: "${namespace}"}
spec:
  selector: {matchLabels: {app: rows}}
  template:
    metadata: {labels: {app: rows}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: example.com/busybox:1
          command: [/bin/sleep, "99999"]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
