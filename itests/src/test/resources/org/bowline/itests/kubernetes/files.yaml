apiVersion: v1
kind: Namespace
metadata: {name: files}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: first, namespace: files}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: second, namespace: files}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
# Appends to two volumes in turn, so they never differ by more than one line. Each start logs the difference.
apiVersion: apps/v1
kind: Deployment
metadata: {name: files, namespace: files}
spec:
  selector: {matchLabels: {app: files}}
  template:
    metadata:
      labels: {app: files}
      annotations:
        bowline.io/pre-snapshot: echo pre >>/first/hooks; test ! -e /first/fail
        bowline.io/post-snapshot: echo post >>/first/hooks
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 0}
      containers:
        - name: main
          image: example.com/guestbook/web:1.0.0
          command: [sh, -c]
          args:
            - |
              touch /first/log /second/log
              echo "difference $(($(wc -l </first/log) - $(wc -l </second/log)))"
              cp /first/log /second/log
              while :; do echo >>/first/log; echo >>/second/log; usleep 10000; done
          volumeMounts: [{name: first, mountPath: /first}, {name: second, mountPath: /second}]
      volumes:
        - {name: first, persistentVolumeClaim: {claimName: first}}
        - {name: second, persistentVolumeClaim: {claimName: second}}
