apiVersion: v1
kind: Secret
metadata: {name: probe}
stringData: {licence: {{ toJson .Values.licence }}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: probe}
spec:
  selector: {matchLabels: {app: probe}}
  template:
    metadata: {labels: {app: probe}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: {{ .Values.image }}
          command: [/bin/busybox, sh, -c]
          args:
            {{- if eq .Values.mode "crash" }}
            - exit 3
            {{- else if eq .Values.mode "bad-migration" }}
            - /bin/busybox rm -f /data/log; exec /bin/busybox sleep 9999
            {{- else }}
            - echo started >>/data/log; echo "start $(/bin/busybox wc -l </data/log) with $LICENCE"; exec /bin/busybox sleep 9999
            {{- end }}
          env: [{name: LICENCE, valueFrom: {secretKeyRef: {name: probe, key: licence}}}]
          readinessProbe: {exec: {command: [/bin/busybox, "true"]}, initialDelaySeconds: 1, periodSeconds: 2, timeoutSeconds: 10}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: notes}}]
