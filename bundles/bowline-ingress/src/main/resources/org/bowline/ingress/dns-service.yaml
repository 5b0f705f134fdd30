apiVersion: v1
kind: Service
metadata:
  name: site-dns
  namespace: kube-system
  labels: {app.kubernetes.io/managed-by: bowline}
  # CoreDNS opens the port only some seconds later.
  annotations: {bowline.io/check: "false"}
spec:
  type: LoadBalancer
  allocateLoadBalancerNodePorts: false
  selector: {k8s-app: kube-dns}
  ports:
    - {name: dns, port: 53, targetPort: 5353, protocol: UDP}
    - {name: dns-tcp, port: 53, targetPort: 5353, protocol: TCP}
