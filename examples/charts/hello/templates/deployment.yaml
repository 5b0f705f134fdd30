apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      app: {{ .Release.Name }}
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
    spec:
      # Spread each revision evenly. Tainted nodes do not count, so the pods of a lost node can run elsewhere.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              app: {{ .Release.Name }}
      containers:
        - name: httpd
          image: {{ .Values.image | quote }}
          # As the container's first process, httpd would ignore SIGTERM.
          command: [busybox, sh, -c, "trap 'exit 0' TERM; busybox httpd -f -p 8080 -h /www & wait $!"]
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
          lifecycle:
            # Keep serving until every node has removed this pod from the Service.
            preStop:
              sleep:
                seconds: 5
          securityContext:
            runAsUser: 65534
            allowPrivilegeEscalation: false
          volumeMounts:
            - name: page
              mountPath: /www
      volumes:
        - name: page
          downwardAPI:
            items:
              - path: index.html
                fieldRef:
                  fieldPath: metadata.name
