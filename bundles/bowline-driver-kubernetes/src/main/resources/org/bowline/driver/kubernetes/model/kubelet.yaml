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
  x509: {clientCAFile: ${config}/ca.crt}
tlsCertFile: ${config}/kubelet-server.crt
tlsPrivateKeyFile: ${config}/node.key
volumePluginDir: "${node}/volume-plugins"
# The defaults are percentages, which would evict pods from a large disk with hundreds of gigabytes free.
evictionHard: {memory.available: 100Mi, nodefs.inodesFree: 1%}
# A volume can fill the disk in an instant. The volumes module then stops its pods and frees the space within the grace period.
evictionSoft: {nodefs.available: 1Gi, imagefs.available: 1Gi}
evictionSoftGracePeriod: {nodefs.available: 20s, imagefs.available: 20s}
evictionPressureTransitionPeriod: 30s
