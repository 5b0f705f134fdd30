apiVersion: v1
kind: Config
current-context: "${cluster}"
contexts:
  - name: "${cluster}"
    context: {cluster: "${cluster}", user: "${cluster}-${user}"}
clusters:
  - name: "${cluster}"
    cluster:
      server: ${server}
      certificate-authority-data: ${ca}
users:
  - name: "${cluster}-${user}"
    user:
      client-certificate-data: ${certificate}
      client-key-data: ${key}
