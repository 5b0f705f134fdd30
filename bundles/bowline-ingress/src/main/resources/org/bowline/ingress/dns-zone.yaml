apiVersion: v1
kind: ConfigMap
metadata: {name: coredns-site, namespace: kube-system}
data:
  # Port 53 is for pods. Port 5353 has no other zone, so it refuses all other names.
  site.server: |
    ${domain}:53 ${domain}:5353 {
      errors
      template IN A {
        ${answers}
      }
      template ANY ANY {
        rcode NOERROR
      }
    }
