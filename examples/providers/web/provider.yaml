name: web
version: 1.0.0
description: Serves a page on every node that describes the node. Needs the JDK that the agent runs on.

lists:
  nodes:
    of: every-node
    each: ${each.role} ${each.name} http://${each.host}:8080/

every-node:
  needs:
    programs: [bash]
    ports: [8080]
  # Read for each request, so that no restart is needed when nodes are added or removed.
  files:
    nodes.txt: ${nodes}
  start:
    run: ["${java}", -Xmx32m, -XX:+UseSerialGC, "${files}/Page.java"]
    env:
      ADDRESS: ${node.address}
      CLUSTER: ${cluster.name}
      NODE: ${node.name}
      ROLE: ${node.role}
  health: [bash, "${files}/health.sh", "${node.address}"]
  facts:
    page: http://${node.host}:8080/
