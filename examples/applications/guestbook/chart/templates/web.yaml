apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-web
spec:
  type: LoadBalancer
  selector:
    app.kubernetes.io/instance: {{ .Release.Name | quote }}
    app.kubernetes.io/component: web
  ports:
    - name: http
      port: {{ .Values.port }}
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-web
spec:
  replicas: {{ .Values.replicas }}
  strategy:
    # An old pod stops only when its replacement is ready.
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 100%
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ .Release.Name | quote }}
      app.kubernetes.io/component: web
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: {{ .Release.Name | quote }}
        app.kubernetes.io/component: web
      annotations:
        # Restarts the pods when the password changes.
        checksum/password: {{ .Values.database.password | sha256sum | quote }}
    spec:
      terminationGracePeriodSeconds: 10
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: {{ .Release.Name | quote }}
              app.kubernetes.io/component: web
      containers:
        - name: web
          image: example.com/guestbook/web:{{ .Chart.Version }}
          env:
            - name: TITLE
              value: {{ .Values.title | html | replace "$" "&#36;" | quote }}
            - name: THEME
              value: {{ .Values.theme | quote }}
            - name: ALLOW_POSTING
              value: {{ .Values.allowPosting | quote }}
            - name: PGHOST
              value: {{ .Release.Name }}-database
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ .Release.Name }}-database
                  key: password
          ports:
            - name: http
              containerPort: 8080
          resources:
            # Without a CPU request, a busy node can pause the pod until its queue of connections overflows.
            requests: {cpu: 100m, memory: 16Mi}
          readinessProbe:
            httpGet:
              port: http
            periodSeconds: 2
            timeoutSeconds: 5
          lifecycle:
            # Keep serving until every node has removed this pod from the Service.
            preStop:
              sleep:
                seconds: 5
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
