name: "${name}"
data-dir: "${node}/etcd"
logger: zap
listen-client-urls: https://127.0.0.1:2379
advertise-client-urls: https://127.0.0.1:2379
listen-peer-urls: ${peerUrl}
initial-advertise-peer-urls: ${peerUrl}
initial-cluster: "${initialCluster}"
initial-cluster-state: ${initialState}
initial-cluster-token: ${cluster}
# The next two are defaults of the command line, but not of the configuration file in every version.
strict-reconfig-check: true
enable-grpc-gateway: true
pre-vote: true
# The default of 100,000 entries uses several hundred megabytes of memory.
snapshot-count: 10000
client-transport-security: &tls
  cert-file: ${config}/etcd.crt
  key-file: ${config}/node.key
  trusted-ca-file: ${config}/etcd-ca.crt
  client-cert-auth: true
peer-transport-security: *tls
