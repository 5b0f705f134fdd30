apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix://${runtime}/containerd.sock
cgroupDriver: ${cgroupDriver}
failCgroupV1: false
failSwapOn: false
oomScoreAdj: ${oomScore}
clusterDNS: [${dnsAddress}]
clusterDomain: cluster.local
resolvConf: "${resolvConf}"
makeIPTablesUtilChains: false
authentication:
  anonymous: {enabled: false}
  x509: {clientCAFile: ${config}/ca.crt}
authorization: {mode: Webhook}
tlsCipherSuites: [TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305]
tlsCertFile: ${config}/kubelet-server.crt
tlsPrivateKeyFile: ${config}/node.key
volumePluginDir: "${node}/volume-plugins"
seccompDefault: true
podPidsLimit: 4096
systemReserved: ${systemReserved}
# The defaults are percentages, which would evict pods from a large disk with hundreds of gigabytes free.
evictionHard: {memory.available: 100Mi, nodefs.inodesFree: 1%}
# A volume can fill the disk in an instant. The volumes module then stops its pods and frees the space within the grace period.
evictionSoft: {nodefs.available: 1Gi, imagefs.available: 1Gi}
evictionSoftGracePeriod: {nodefs.available: 20s, imagefs.available: 20s}
evictionPressureTransitionPeriod: 30s
