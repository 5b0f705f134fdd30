apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}-database
data:
  password: {{ required "database.password is required" .Values.database.password | b64enc | quote }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-database
spec:
  selector:
    app.kubernetes.io/instance: {{ .Release.Name | quote }}
    app.kubernetes.io/component: database
  ports:
    - name: postgresql
      port: 5432
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-database
spec:
  serviceName: {{ .Release.Name }}-database
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ .Release.Name | quote }}
      app.kubernetes.io/component: database
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: {{ .Release.Name | quote }}
        app.kubernetes.io/component: database
      annotations:
        # Restarts the pod when the password changes.
        checksum/password: {{ .Values.database.password | sha256sum | quote }}
    spec:
      terminationGracePeriodSeconds: 15
      containers:
        - name: postgresql
          image: example.com/guestbook/postgresql:1
          env:
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ .Release.Name }}-database
                  key: password
          ports:
            - name: postgresql
              containerPort: 5432
          resources:
            # A node that runs out of memory first evicts the pods that use more than they request.
            requests: {cpu: 100m, memory: 128Mi}
          readinessProbe:
            exec:
              command: [pg_isready, --host=127.0.0.1, --username=guestbook, --dbname=postgres]
            periodSeconds: 3
            timeoutSeconds: 10
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
          volumeMounts:
            - name: data
              mountPath: /data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: {{ .Values.database.size }}
