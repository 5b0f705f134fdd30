apiVersion: v1
kind: Pod
metadata: {name: scratch}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: main
      image: example.com/busybox:1
      command: [/bin/sleep, "99999"]
      volumeMounts: [{name: data, mountPath: /data}]
  volumes:
    - name: data
      ephemeral:
        volumeClaimTemplate:
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
