apiVersion: batch/v1
kind: Job
metadata: {name: scratch}
spec:
  completions: 2
  parallelism: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: main
          image: example.com/busybox:1
          command: [/bin/touch, /data/scratch]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes:
        - name: data
          ephemeral:
            volumeClaimTemplate:
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
