apiVersion: v1
kind: ServiceAccount
metadata: {name: traefik, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "bowline:traefik"}
rules:
  - {apiGroups: [""], resources: [services, secrets, nodes], verbs: [get, list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses, ingressclasses], verbs: [get, list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses/status], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "bowline:traefik"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "bowline:traefik"}
subjects: [{kind: ServiceAccount, name: traefik, namespace: kube-system}]
---
apiVersion: v1
kind: Service
metadata: {name: traefik, namespace: kube-system, labels: {app.kubernetes.io/managed-by: bowline}}
spec:
  type: LoadBalancer
  # Keeps the client's address.
  externalTrafficPolicy: Local
  allocateLoadBalancerNodePorts: false
  selector: {app.kubernetes.io/name: traefik}
  ports:
    - {name: web, port: 80, targetPort: web, protocol: TCP}
    - {name: websecure, port: 443, targetPort: websecure, protocol: TCP}
---
# The entry point on this port has no routes, so it answers with status 404.
apiVersion: v1
kind: Service
metadata: {name: traefik-not-found, namespace: kube-system, labels: {app.kubernetes.io/managed-by: bowline}}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: traefik}
  ports:
    - {name: http, port: 8404, protocol: TCP}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: traefik, namespace: kube-system, labels: {app.kubernetes.io/managed-by: bowline}}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: traefik}
  updateStrategy:
    # With a smaller surge, the pod for a lost node could hold up the others.
    rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}
  template:
    metadata:
      labels: {app.kubernetes.io/name: traefik}
    spec:
      serviceAccountName: traefik
      priorityClassName: system-cluster-critical
      # Each node that can hold the virtual IP is ready to serve.
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations: [{operator: Exists}]
      terminationGracePeriodSeconds: 22
      containers:
        - name: traefik
          image: ${image}
          args:
            - --global.checkNewVersion=false
            - --global.sendAnonymousUsage=false
            - --ping=true
            - --entryPoints.traefik.address=:8080
            - --entryPoints.notfound.address=:8404
            - --entryPoints.web.address=:8000
            - --entryPoints.web.asDefault=true
            - --entryPoints.websecure.address=:8443
            - --entryPoints.websecure.asDefault=true
            - --entryPoints.websecure.http.tls=true
            # The default of a minute would end large uploads.
            - --entryPoints.web.transport.respondingTimeouts.readTimeout=30m
            - --entryPoints.websecure.transport.respondingTimeouts.readTimeout=30m
            # kube-proxy needs a moment to notice that the pod is stopping: about 7 seconds on a busy node.
            - --entryPoints.web.transport.lifeCycle.requestAcceptGraceTimeout=10s
            - --entryPoints.websecure.transport.lifeCycle.requestAcceptGraceTimeout=10s
            - --providers.kubernetesIngress.allowEmptyServices=true
            - --providers.kubernetesIngress.ingressEndpoint.publishedService=kube-system/traefik
            # The default of two seconds would be added to each failover.
            - --providers.providersThrottleDuration=100ms
            - --serversTransport.forwardingTimeouts.dialTimeout=5s
          env:
            # Leads to this node's API server, so that Traefik learns at once about the pods of a lost host.
            - {name: KUBERNETES_SERVICE_PORT, value: "6443"}
            # The node can reset a connection to another API server only when Traefik sends a packet, such as this ping.
            - {name: HTTP2_READ_IDLE_TIMEOUT_SECONDS, value: "1"}
          ports:
            - {name: web, containerPort: 8000}
            - {name: websecure, containerPort: 8443}
          resources:
            requests: {cpu: 50m, memory: 100Mi}
          # Traefik responds before it has read the Ingresses.
          readinessProbe:
            httpGet: {path: /ping, port: 8080}
            initialDelaySeconds: 3
            periodSeconds: 2
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /ping, port: 8080}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          securityContext:
            runAsUser: 65532
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
