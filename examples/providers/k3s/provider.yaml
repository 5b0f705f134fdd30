# pack.sh adds what depends on the release of k3s: version, upgrade, needs.
name: k3s
description: Kubernetes. Control-plane nodes are k3s servers with embedded etcd, workers are k3s agents.

lists:
  servers:
    of: control-plane
    each: https://${each.host}:6443

control-plane:
  needs:
    ports: [6443, 2379, 2380]
  env:
    K3S_CONFIG_FILE: ${data}/config.yaml
  files:
    config.yaml: |
      data-dir: "${data}/k3s"
      node-name: "${node.id}"
      node-ip: "${node.address}"
      private-registry: "${data}/registries.yaml"
      disable-default-registry-endpoint: true
      write-kubeconfig: "${data}/local.kubeconfig"
    registries.yaml: |
      mirrors:
        "*":
          endpoint: ["http://${registry}"]
  snapshot: {run: bin/k3s etcd-snapshot save --name before-upgrade, within: 5m}
  # The list of servers is used here and not in start. Otherwise all nodes would restart when it changes.
  prepare: sh "${files}/node.sh" prepare "${servers}" "https://${node.host}:6443" ${node.address} ${first}
  start:
    run: exec sh "${files}/node.sh" start server
    env: {K3S_TOKEN: "${cluster.secret}"}
  health: {run: 'sh "${files}/node.sh" health ${node.id} "https://${node.host}:6443"', every: 10s, within: 20s}
  stop: {children: stay, within: 60s}
  cleanup: sh "${files}/cleanup.sh"
  admit: sh "${files}/node.sh" admit
  expel: sh "${files}/node.sh" expel ${peer.id} server
  facts:
    api: https://${node.host}:6443
  credentials:
    kubeconfig: kubeconfig

worker:
  env:
    K3S_CONFIG_FILE: ${data}/config.yaml
  files:
    config.yaml: |
      data-dir: "${data}/k3s"
      node-name: "${node.id}"
      node-ip: "${node.address}"
      private-registry: "${data}/registries.yaml"
      disable-default-registry-endpoint: true
    registries.yaml: |
      mirrors:
        "*":
          endpoint: ["http://${registry}"]
  prepare: sh "${files}/node.sh" prepare "${servers}" "https://${node.host}:6443" ${node.address} false
  start:
    run: exec sh "${files}/node.sh" start agent
    env: {K3S_TOKEN: "${cluster.secret}"}
  health: {run: 'sh "${files}/node.sh" health ${node.id}', every: 10s, within: 20s}
  stop: {children: stay, within: 60s}
  cleanup: sh "${files}/cleanup.sh"
  expel: sh "${files}/node.sh" expel ${peer.id} agent
