name: etcd
version: 3.4.23
description: A key-value store of all control-plane nodes. Needs Debian's etcd-server and etcd-client on every node.

needs:
  programs: [etcd, etcdctl]
  ports: [2379]

lists:
  clients:
    of: control-plane
    each: http://${each.host}:2379

control-plane:
  needs:
    ports: [2380]
  env:
    ETCD_NAME: ${node.id}
    ETCD_DATA_DIR: db
    ETCD_LISTEN_PEER_URLS: http://${node.host}:2380
    ETCD_INITIAL_ADVERTISE_PEER_URLS: http://${node.host}:2380
    ETCD_LISTEN_CLIENT_URLS: http://${node.host}:2379
    ETCD_ADVERTISE_CLIENT_URLS: http://${node.host}:2379
    ETCD_INITIAL_CLUSTER_TOKEN: ${cluster.id}
  # What changes with the members is set here and not in start. Otherwise all members would restart.
  prepare: sh "${files}/member.sh" prepare ${clients} ${first}
  start: . ./initial && exec etcd
  health: sh "${files}/member.sh" health ${clients}
  admit: sh "${files}/member.sh" admit ${clients} ${peer.id} ${peer.host}
  expel: sh "${files}/member.sh" expel ${clients} ${peer.id} ${peer.host}
  facts:
    client: http://${node.host}:2379

worker:
  start:
    - etcd
    - grpc-proxy
    - start
    - --endpoints=${clients}
    - --listen-addr=${node.host}:2379
    - --advertise-client-url=${node.host}:2379
    - --data-dir=proxy
  health: [etcdctl, "--endpoints=http://${node.host}:2379", endpoint, health]
  facts:
    client: http://${node.host}:2379
