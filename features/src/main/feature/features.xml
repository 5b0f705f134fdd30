<?xml version="1.0" encoding="UTF-8"?>
<!-- One feature for each replaceable module; libraries have separate features. -->
<features name="bowline" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">

  <!-- For a custom Karaf. It lacks the installer, bowline-update and bowline-site: releases need Bowline's launcher. -->
  <feature name="bowline" version="${project.version}" description="The Bowline agent, without self-update">
    <feature>scr</feature>
    <feature>shell</feature>
    <feature version="${project.version}">bowline-api</feature>
    <feature version="${project.version}">bowline-spi</feature>
    <feature version="${project.version}">bowline-identity</feature>
    <feature version="${project.version}">bowline-transport-tls</feature>
    <feature version="${project.version}">bowline-transport-ssh</feature>
    <feature version="${project.version}">bowline-peers</feature>
    <feature version="${project.version}">bowline-group</feature>
    <feature version="${project.version}">bowline-audit</feature>
    <feature version="${project.version}">bowline-pairing</feature>
    <feature version="${project.version}">bowline-content</feature>
    <feature version="${project.version}">bowline-settings</feature>
    <feature version="${project.version}">bowline-cluster</feature>
    <feature version="${project.version}">bowline-driver-process</feature>
    <feature version="${project.version}">bowline-kubernetes-client</feature>
    <feature version="${project.version}">bowline-driver-kubernetes</feature>
    <feature version="${project.version}">bowline-monitoring</feature>
    <feature version="${project.version}">bowline-backup</feature>
    <feature version="${project.version}">bowline-power</feature>
    <feature version="${project.version}">bowline-time</feature>
    <feature version="${project.version}">bowline-join-tokens</feature>
    <feature version="${project.version}">bowline-rest</feature>
    <feature version="${project.version}">bowline-local-ui</feature>
    <feature version="${project.version}">bowline-shell</feature>
    <feature version="${project.version}">bowline-registry</feature>
    <feature version="${project.version}">bowline-applications</feature>
    <feature version="${project.version}">bowline-volumes</feature>
    <feature version="${project.version}">bowline-ingress</feature>
    <feature version="${project.version}">bowline-network-policy</feature>
    <feature version="${project.version}">bowline-graphs</feature>
  </feature>

  <feature name="bowline-json" version="${version.jackson}" description="Jackson">
    <bundle dependency="true">mvn:com.fasterxml.jackson.core/jackson-annotations/${version.jackson.annotations}</bundle>
    <bundle dependency="true">mvn:tools.jackson.core/jackson-core/${version.jackson}</bundle>
    <bundle dependency="true">mvn:tools.jackson.core/jackson-databind/${version.jackson}</bundle>
  </feature>

  <feature name="bowline-http" version="${version.felix.http.jetty12}" description="Jetty 12 behind the OSGi HTTP whiteboard">
    <bundle>mvn:org.apache.felix/org.apache.felix.http.servlet-api/${version.felix.http.servlet}</bundle>
    <bundle>mvn:commons-io/commons-io/${version.commons.io}</bundle>
    <bundle>mvn:commons-fileupload/commons-fileupload/${version.commons.fileupload}</bundle>
    <bundle>mvn:org.eclipse.jetty/jetty-util/${version.jetty}</bundle>
    <bundle>mvn:org.eclipse.jetty/jetty-io/${version.jetty}</bundle>
    <bundle>mvn:org.eclipse.jetty/jetty-http/${version.jetty}</bundle>
    <bundle>mvn:org.eclipse.jetty/jetty-server/${version.jetty}</bundle>
    <bundle>mvn:org.eclipse.jetty/jetty-session/${version.jetty}</bundle>
    <bundle>mvn:org.eclipse.jetty/jetty-security/${version.jetty}</bundle>
    <bundle>mvn:org.eclipse.jetty/jetty-jmx/${version.jetty}</bundle>
    <bundle>mvn:org.eclipse.jetty/jetty-alpn-server/${version.jetty}</bundle>
    <bundle>mvn:org.eclipse.jetty.http2/jetty-http2-common/${version.jetty}</bundle>
    <bundle>mvn:org.eclipse.jetty.http2/jetty-http2-server/${version.jetty}</bundle>
    <bundle>mvn:org.eclipse.jetty.http2/jetty-http2-hpack/${version.jetty}</bundle>
    <bundle>mvn:org.eclipse.jetty.ee10/jetty-ee10-servlet/${version.jetty}</bundle>
    <!-- After bowline-rest: a configuration that outlived a kill would open the port before there is anything to serve. -->
    <bundle start-level="85">mvn:org.apache.felix/org.apache.felix.http.jetty12/${version.felix.http.jetty12}/jar/light</bundle>
  </feature>

  <!-- Starts after Karaf's features service (15) and before the modules (30), so that it notices a module that hangs. -->
  <feature name="bowline-installer" version="${project.version}" description="Replaces modules while the agent runs">
    <bundle start-level="20">mvn:org.bowline/bowline-installer/${project.version}</bundle>
  </feature>

  <feature name="bowline-api" version="${project.version}" description="Interfaces, records and exceptions that modules share">
    <feature version="${version.jackson}" dependency="true">bowline-json</feature>
    <bundle>mvn:org.bowline/bowline-api/${project.version}</bundle>
  </feature>

  <feature name="bowline-spi" version="${project.version}" description="Interfaces that modules implement to add routes, events, metrics and commands">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle>mvn:org.bowline/bowline-spi/${project.version}</bundle>
  </feature>

  <feature name="bowline-identity" version="${project.version}" description="The host's key, trusted hosts and configuration file">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle dependency="true">mvn:org.yaml/snakeyaml/${version.snakeyaml}</bundle>
    <bundle dependency="true">mvn:org.bouncycastle/bcprov-jdk18on/${version.bouncycastle}</bundle>
    <bundle dependency="true">mvn:org.bouncycastle/bcutil-jdk18on/${version.bouncycastle}</bundle>
    <bundle dependency="true">mvn:org.bouncycastle/bcpkix-jdk18on/${version.bouncycastle}</bundle>
    <bundle>mvn:org.bowline/bowline-identity/${project.version}</bundle>
  </feature>

  <feature name="bowline-transport-tls" version="${project.version}" description="Streams to authenticated peers over TLS 1.3">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle>mvn:org.bowline/bowline-transport-tls/${project.version}</bundle>
  </feature>

  <feature name="bowline-transport-ssh" version="${project.version}" description="Streams to authenticated peers over SSH">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle dependency="true">mvn:org.bouncycastle/bcprov-jdk18on/${version.bouncycastle}</bundle>
    <bundle dependency="true">mvn:org.apache.sshd/sshd-osgi/${version.sshd}</bundle>
    <bundle>mvn:org.bowline/bowline-transport-ssh/${project.version}</bundle>
  </feature>

  <feature name="bowline-peers" version="${project.version}" description="Named streams to any trusted peer, and presence">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle>mvn:org.bowline/bowline-peers/${project.version}</bundle>
  </feature>

  <feature name="bowline-group" version="${project.version}" description="Membership and replicated state">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle>mvn:org.bowline/bowline-group/${project.version}</bundle>
  </feature>

  <feature name="bowline-audit" version="${project.version}" description="The hash-chained audit log">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle>mvn:org.bowline/bowline-audit/${project.version}</bundle>
  </feature>

  <feature name="bowline-pairing" version="${project.version}" description="Tokens, link, unlink, leader status">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle>mvn:org.bowline/bowline-pairing/${project.version}</bundle>
  </feature>

  <feature name="bowline-content" version="${project.version}" description="The content store and its sync">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle dependency="true">mvn:com.github.luben/zstd-jni/${version.zstd}</bundle>
    <bundle dependency="true">mvn:org.yaml/snakeyaml/${version.snakeyaml}</bundle>
    <bundle>mvn:org.bowline/bowline-content/${project.version}</bundle>
  </feature>

  <feature name="bowline-settings" version="${project.version}" description="Group and host settings">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle>mvn:org.bowline/bowline-settings/${project.version}</bundle>
  </feature>

  <feature name="bowline-cluster" version="${project.version}" description="Cluster roles and their workloads">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle>mvn:org.bowline/bowline-cluster/${project.version}</bundle>
  </feature>

  <feature name="bowline-driver-process" version="${project.version}" description="Runs a role as a process">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle dependency="true">mvn:org.yaml/snakeyaml/${version.snakeyaml}</bundle>
    <bundle>mvn:org.bowline/bowline-driver-process/${project.version}</bundle>
  </feature>

  <feature name="bowline-kubernetes-client" version="${project.version}" description="The fabric8 client and the cache of Kubernetes objects">
    <feature version="${version.jackson}" dependency="true">bowline-json</feature>
    <bundle>mvn:org.bowline/bowline-kubernetes-client/${project.version}</bundle>
  </feature>

  <feature name="bowline-driver-kubernetes" version="${project.version}" description="Runs upstream Kubernetes">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <feature version="${project.version}" dependency="true">bowline-registry</feature>
    <feature version="${project.version}" dependency="true">bowline-kubernetes-client</feature>
    <bundle dependency="true">mvn:org.bouncycastle/bcprov-jdk18on/${version.bouncycastle}</bundle>
    <bundle dependency="true">mvn:org.bouncycastle/bcutil-jdk18on/${version.bouncycastle}</bundle>
    <bundle dependency="true">mvn:org.bouncycastle/bcpkix-jdk18on/${version.bouncycastle}</bundle>
    <bundle dependency="true">mvn:net.java.dev.jna/jna/${version.jna}</bundle>
    <bundle>mvn:org.bowline/bowline-driver-kubernetes/${project.version}</bundle>
  </feature>

  <feature name="bowline-update" version="${project.version}" description="Releases and rollouts">
    <feature version="${project.version}" dependency="true">bowline-api</feature>
    <bundle>mvn:org.bowline/bowline-update/${project.version}</bundle>
  </feature>

  <feature name="bowline-monitoring" version="${project.version}" description="Health checks, alerts, access to host logs, and support bundles">
    <feature version="${project.version}" dependency="true">bowline-spi</feature>
    <bundle dependency="true">mvn:org.apache.felix/org.apache.felix.healthcheck.api/${version.felix.healthcheck}</bundle>
    <bundle>mvn:org.bowline/bowline-monitoring/${project.version}</bundle>
  </feature>

  <feature name="bowline-backup" version="${project.version}" description="Backs up and restores a site or a host">
    <feature version="${project.version}" dependency="true">bowline-spi</feature>
    <bundle>mvn:org.bowline/bowline-backup/${project.version}</bundle>
  </feature>

  <feature name="bowline-power" version="${project.version}" description="Reboots and shuts down hosts">
    <feature version="${project.version}" dependency="true">bowline-spi</feature>
    <bundle>mvn:org.bowline/bowline-power/${project.version}</bundle>
  </feature>

  <feature name="bowline-applications" version="${project.version}" description="Installs applications with Helm">
    <feature version="${project.version}" dependency="true">bowline-driver-kubernetes</feature>
    <feature version="${project.version}" dependency="true">bowline-volumes</feature>
    <bundle dependency="true">mvn:org.yaml/snakeyaml/${version.snakeyaml}</bundle>
    <bundle>mvn:org.bowline/bowline-applications/${project.version}</bundle>
  </feature>

  <feature name="bowline-volumes" version="${project.version}" description="Provisions and protects volumes">
    <feature version="${project.version}" dependency="true">bowline-driver-kubernetes</feature>
    <bundle dependency="true">mvn:com.github.luben/zstd-jni/${version.zstd}</bundle>
    <bundle dependency="true">mvn:com.google.protobuf/protobuf-java/${version.protobuf}</bundle>
    <bundle dependency="true">mvn:net.java.dev.jna/jna/${version.jna}</bundle>
    <bundle>mvn:org.bowline/bowline-volumes/${project.version}</bundle>
  </feature>

  <feature name="bowline-network-policy" version="${project.version}" description="Enforces NetworkPolicies">
    <feature version="${project.version}" dependency="true">bowline-driver-kubernetes</feature>
    <bundle>mvn:org.bowline/bowline-network-policy/${project.version}</bundle>
  </feature>

  <feature name="bowline-graphs" version="${project.version}" description="Graphs of hosts, applications and volumes">
    <feature version="${project.version}" dependency="true">bowline-volumes</feature>
    <bundle>mvn:org.bowline/bowline-graphs/${project.version}</bundle>
  </feature>

  <feature name="bowline-site" version="${project.version}" description="Applies site packages and writes receipts">
    <feature version="${project.version}" dependency="true">bowline-applications</feature>
    <bundle>mvn:org.bowline/bowline-site/${project.version}</bundle>
  </feature>

  <feature name="bowline-ingress" version="${project.version}" description="Serves Ingresses with Traefik and HTTPS">
    <feature version="${project.version}" dependency="true">bowline-driver-kubernetes</feature>
    <bundle>mvn:org.bowline/bowline-ingress/${project.version}</bundle>
  </feature>

  <feature name="bowline-time" version="${project.version}" description="Serves the leaders' time to the group">
    <feature version="${project.version}" dependency="true">bowline-spi</feature>
    <bundle dependency="true">mvn:net.java.dev.jna/jna/${version.jna}</bundle>
    <bundle>mvn:org.bowline/bowline-time/${project.version}</bundle>
  </feature>

  <feature name="bowline-join-tokens" version="${project.version}" description="Links new hosts using a token in their configuration file">
    <feature version="${project.version}" dependency="true">bowline-spi</feature>
    <bundle>mvn:org.bowline/bowline-join-tokens/${project.version}</bundle>
  </feature>

  <feature name="bowline-rest" version="${project.version}" description="REST, events, sign-in">
    <feature version="${project.version}" dependency="true">bowline-spi</feature>
    <feature version="${version.felix.http.jetty12}" dependency="true">bowline-http</feature>
    <bundle dependency="true">mvn:com.google.zxing/core/${version.zxing}</bundle>
    <bundle>mvn:org.bowline/bowline-rest/${project.version}</bundle>
  </feature>

  <feature name="bowline-local-ui" version="${project.version}" description="The Local UI">
    <feature version="${project.version}" dependency="true">bowline-spi</feature>
    <feature version="${version.felix.http.jetty12}" dependency="true">bowline-http</feature>
    <bundle>mvn:org.bowline/bowline-local-ui/${project.version}</bundle>
  </feature>

  <feature name="bowline-shell" version="${project.version}" description="Karaf commands, and the socket of the shell">
    <feature version="${project.version}" dependency="true">bowline-spi</feature>
    <bundle>mvn:org.bowline/bowline-shell/${project.version}</bundle>
  </feature>

  <feature name="bowline-registry" version="${project.version}" description="The OCI registry of this host">
    <feature version="${project.version}" dependency="true">bowline-spi</feature>
    <feature version="${version.felix.http.jetty12}" dependency="true">bowline-http</feature>
    <bundle>mvn:org.bowline/bowline-registry/${project.version}</bundle>
  </feature>
</features>
