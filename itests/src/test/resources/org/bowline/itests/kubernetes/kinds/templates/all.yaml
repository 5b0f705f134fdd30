apiVersion: apps/v1
kind: {{ .Values.kind }}
metadata: {name: main}
spec:
  selector: {matchLabels: {app: main}}
  updateStrategy: {type: {{ .Values.strategy }}}
  template:
    metadata: {labels: {app: main}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: {{ .Values.image }}
          command: [/bin/busybox, sh, -c, {{ quote .Values.script }}]
          env: {{ toJson .Values.env }}
{{- with .Values.hook }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: hook-succeeded}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: main
          image: {{ $.Values.image }}
          command: [/bin/busybox, {{ quote . }}]
{{- end }}
{{- range .Values.objects }}
---
{{ toYaml . }}
{{- end }}
