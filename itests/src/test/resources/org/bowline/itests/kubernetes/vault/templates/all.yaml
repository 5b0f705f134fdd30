apiVersion: v1
kind: Secret
metadata: {name: vault}
stringData: {password: {{ toJson .Values.password }}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: rows}
spec:
  selector: {matchLabels: {app: rows}}
  template:
    metadata: {labels: {app: rows}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: example.com/busybox:1
          command: [/bin/sh, -ec]
          args:
            - |
              [ -n "$PASSWORD" ]
              [ -e /data/password ] || echo "$PASSWORD" >/data/password
              grep -qxF -e "$PASSWORD" /data/password
              exec sleep 99999
          env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: vault, key: password}}}]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
