<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Defines all versions and build rules. A module's pom lists only its dependencies.
    Only examples/hello, which others copy, repeats versions; ArchitectureTest compares them. -->
  <groupId>org.bowline</groupId>
  <artifactId>bowline</artifactId>
  <version>0.1.0</version>
  <packaging>pom</packaging>
  <name>Bowline</name>
  <description>Links hosts on an airgapped site, and keeps their shared content and settings in sync.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>bundles</module>
    <module>testkit</module>
    <module>cli</module>
    <module>features</module>
    <module>karaf-assembly</module>
    <module>examples/hello</module>
    <module>itests/transport</module>
    <module>itests/ui-check</module>
    <module>itests</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Makes every jar reproducible; raised with each release. -->
    <project.build.outputTimestamp>2026-11-24T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- The console shows only results. Logs are in target/surefire-reports and target/failsafe-reports. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- Test JVMs are short-lived, so parallel GC and the C2 compiler cost more CPU than they save.
      Packaged agents still verify all bytecode. -->
    <tests.jvm.options>-XX:+UseSerialGC -Xmn128m ${tests.memory} -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote ${tests.like.agent}</tests.jvm.options>
    <!-- The same as in bin/bowline-jvm, which gives the reasons. -->
    <tests.like.agent>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djava.util.concurrent.ForkJoinPool.common.parallelism=16</tests.like.agent>
    <!-- Avoids full collections while classes are loaded, and most page faults. Only Linux knows the last option. -->
    <tests.memory>-XX:MetaspaceSize=128m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</tests.memory>
    <tests.compilers>-XX:TieredStopAtLevel=1</tests.compilers>
    <!-- For tests that hash or encrypt a lot: as in the agent, C2 compiles only that code. -->
    <tests.compilers.crypto>-XX:-C1ProfileCalls -XX:-C1ProfileVirtualCalls -XX:-C1ProfileInlinedCalls -XX:-C1ProfileBranches -XX:-C1ProfileCheckcasts "-XX:CompilerDirectivesFile=${agent.etc}/jvm-compiler.json" "-XX:CompileCommandFile=${agent.etc}/jvm-compiler.txt" -XX:-DisplayVMOutput</tests.compilers.crypto>
    <!-- The profile coverage sets this to JaCoCo's agent. -->
    <tests.coverage />
    <!-- Every module contains a copy of these classes. -->
    <coverage.excludes>org/bowline/base/**</coverage.excludes>
    <agent.etc>${maven.multiModuleProjectDirectory}/karaf-assembly/src/main/resources/etc</agent.etc>
    <!-- The Bundle-Version. To release a single module, build it with a higher version. -->
    <module.version>${project.version}</module.version>

    <version.bnd>7.5.0</version.bnd>
    <!-- The latest version whose distribution is on Maven Central. -->
    <version.karaf>4.4.10</version.karaf>
    <!-- The shell of Karaf 4.4 does not run on Java 25, so the agent has the bundles of this version in its place.
      They are listed in karaf-assembly/src/main/karaf/org.apache.karaf.features.xml. -->
    <version.karaf.shell>4.5.0</version.karaf.shell>
    <version.jline>4.7.1</version.jline>
    <version.jackson>3.3.1</version.jackson>
    <version.jackson.annotations>2.23</version.jackson.annotations>
    <version.snakeyaml>2.7</version.snakeyaml>
    <version.bouncycastle>1.87</version.bouncycastle>
    <version.ratis>3.3.1</version.ratis>
    <version.ratis.thirdparty>1.1.0</version.ratis.thirdparty>
    <!-- The version shaded into ratis-thirdparty, for the SBOM: shaded.protobuf.version in its parent pom. -->
    <version.ratis.protobuf>3.25.9</version.ratis.protobuf>
    <version.jetty>12.1.16</version.jetty>
    <version.felix.healthcheck>2.0.4</version.felix.healthcheck>
    <!-- The latest version whose jar without an embedded Jetty (the classifier light) is on Maven Central. -->
    <version.felix.http.jetty12>1.1.8</version.felix.http.jetty12>
    <version.felix.http.servlet>3.0.0</version.felix.http.servlet>
    <version.commons.fileupload>1.6.0</version.commons.fileupload>
    <version.commons.io>2.22.0</version.commons.io>
    <version.sshd>2.21.0</version.sshd>
    <version.fabric8>8.0.0</version.fabric8>
    <version.jagged>1.0.0</version.jagged>
    <version.jna>5.19.1</version.jna>
    <version.rrd4j>3.10</version.rrd4j>
    <version.protobuf>4.37.1</version.protobuf>
    <version.zstd>1.6.0-3</version.zstd>
    <!-- What Bowline knows about each minor version of Kubernetes: when upstream's support ends, whether Bowline's tests
      run it, the component versions that bowline pack kubernetes downloads by default, and the flags that not all
      versions have. The dates are from https://kubernetes.io/releases/; that of the newest row follows from the
      support period of 14 months. etcd stays on 3.5, which is the newest line that the tests run. -->
    <kubernetes.versions>
      minor  end-of-life  tested  etcd    containerd  runc   cni    helm   coredns  traefik  pause   flags
      1.33   2026-06-28   true    3.5.33  2.1.9       1.3.6  1.9.1  4.2.4  1.14.6   3.7.1    3.10.1  kubelet:--containerd={socket}
      1.34   2026-10-27   true    3.5.33  2.1.9       1.3.6  1.9.1  4.2.4  1.14.6   3.7.1    3.10.1  kubelet:--containerd={socket}
      1.35   2027-02-28   false   3.5.33  2.3.4       1.4.3  1.9.1  4.2.4  1.14.6   3.7.1    3.10.1  kubelet:--containerd={socket}
      1.36   2027-06-28   false   3.5.33  2.3.4       1.4.3  1.9.1  4.2.4  1.14.6   3.7.1    3.10.2  kubelet:--containerd={socket}
      1.37   2027-10-28   false   3.5.33  2.3.4       1.4.3  1.9.1  4.2.4  1.14.6   3.7.1    3.10.2
    </kubernetes.versions>
    <version.preact>10.28.0</version.preact>
    <version.uplot>1.6.30</version.uplot>
    <version.esbuild>0.28.2</version.esbuild>
    <version.typescript>6.0.3</version.typescript>
    <version.typescript.generator>4.2.1</version.typescript.generator>
    <version.javet>6.0.5</version.javet>
    <version.commonmark>0.33.0</version.commonmark>
    <version.slf4j>2.0.20</version.slf4j>
    <version.jspecify>1.0.1</version.jspecify>

    <version.junit>6.1.3</version.junit>
    <version.assertj>3.27.7</version.assertj>
    <version.awaitility>4.4.1</version.awaitility>
    <version.paxexam>4.14.0</version.paxexam>
    <version.playwright>1.66.1</version.playwright>
    <version.axe>4.11.3</version.axe>
    <version.json.schema>3.0.9</version.json.schema>
    <version.htmlunit>5.10.0</version.htmlunit>
    <version.zxcvbn>1.9.0</version.zxcvbn>
    <version.zxing>3.6.0</version.zxing>
    <version.jmh>1.37</version.jmh>

    <version.errorprone>2.54.0</version.errorprone>
    <version.nullaway>0.14.4</version.nullaway>
    <version.jacoco>0.8.16</version.jacoco>
    <version.spotless>3.12.0</version.spotless>
    <version.palantir.java.format>2.103.0</version.palantir.java.format>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.bowline</groupId>
        <artifactId>bowline-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bowline</groupId>
        <artifactId>bowline-spi</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bowline</groupId>
        <artifactId>bowline-kubernetes-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bowline</groupId>
        <artifactId>bowline-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bowline</groupId>
        <artifactId>bowline-transport-tls</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bowline</groupId>
        <artifactId>bowline-transport-ssh</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${version.junit}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.osgi</groupId>
        <artifactId>osgi.core</artifactId>
        <version>8.0.0</version>
      </dependency>
      <dependency>
        <groupId>org.osgi</groupId>
        <artifactId>org.osgi.service.component.annotations</artifactId>
        <version>1.5.1</version>
      </dependency>
      <dependency>
        <groupId>org.osgi</groupId>
        <artifactId>org.osgi.service.component</artifactId>
        <version>1.5.1</version>
      </dependency>
      <dependency>
        <groupId>org.osgi</groupId>
        <artifactId>org.osgi.service.metatype.annotations</artifactId>
        <version>1.4.1</version>
      </dependency>
      <dependency>
        <groupId>org.osgi</groupId>
        <artifactId>org.osgi.service.cm</artifactId>
        <version>1.6.1</version>
      </dependency>
      <dependency>
        <groupId>org.osgi</groupId>
        <artifactId>org.osgi.service.servlet</artifactId>
        <version>2.0.0</version>
      </dependency>
      <dependency>
        <groupId>org.osgi</groupId>
        <artifactId>org.osgi.annotation.versioning</artifactId>
        <version>1.1.2</version>
      </dependency>
      <dependency>
        <groupId>org.osgi</groupId>
        <artifactId>org.osgi.annotation.bundle</artifactId>
        <version>2.0.0</version>
      </dependency>
      <dependency>
        <groupId>biz.aQute.bnd</groupId>
        <artifactId>biz.aQute.bndlib</artifactId>
        <version>${version.bnd}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${version.jspecify}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${version.slf4j}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>${version.slf4j}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${version.jackson}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${version.jackson}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-annotations</artifactId>
        <version>${version.jackson.annotations}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.dataformat</groupId>
        <artifactId>jackson-dataformat-yaml</artifactId>
        <version>${version.jackson}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-client</artifactId>
        <version>${version.fabric8}</version>
        <!-- Bowline uses the JDK's HTTP client, and none of these API groups, whose models have 7 MB. -->
        <exclusions>
          <exclusion>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-httpclient-vertx</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-admissionregistration</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-flowcontrol</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-gatewayapi</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-resource</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-model-scheduling</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-httpclient-jdk</artifactId>
        <version>${version.fabric8}</version>
        <exclusions>
          <exclusion>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-client-api</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${version.snakeyaml}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${version.bouncycastle}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcutil-jdk18on</artifactId>
        <version>${version.bouncycastle}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${version.bouncycastle}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.sshd</groupId>
        <artifactId>sshd-osgi</artifactId>
        <version>${version.sshd}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${version.protobuf}</version>
      </dependency>
      <dependency>
        <groupId>net.java.dev.jna</groupId>
        <artifactId>jna</artifactId>
        <version>${version.jna}</version>
      </dependency>
      <dependency>
        <groupId>com.github.luben</groupId>
        <artifactId>zstd-jni</artifactId>
        <version>${version.zstd}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.felix</groupId>
        <artifactId>org.apache.felix.http.servlet-api</artifactId>
        <version>${version.felix.http.servlet}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${version.ratis}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.karaf.shell</groupId>
        <artifactId>org.apache.karaf.shell.core</artifactId>
        <version>${version.karaf.shell}</version>
        <exclusions>
          <exclusion>
            <groupId>org.apache.sshd</groupId>
            <artifactId>sshd-osgi</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.karaf.jaas</groupId>
        <artifactId>org.apache.karaf.jaas.boot</artifactId>
        <version>${version.karaf}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline</artifactId>
        <version>${version.jline}</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${version.json.schema}</version>
        <exclusions>
          <exclusion>
            <groupId>tools.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-yaml</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${version.slf4j}</version>
      </dependency>
      <dependency>
        <groupId>org.htmlunit</groupId>
        <artifactId>htmlunit</artifactId>
        <version>${version.htmlunit}</version>
      </dependency>
      <dependency>
        <groupId>org.eclipse.jetty.ee10</groupId>
        <artifactId>jetty-ee10-servlet</artifactId>
        <version>${version.jetty}</version>
      </dependency>
      <dependency>
        <groupId>org.ops4j.pax.exam</groupId>
        <artifactId>pax-exam-container-karaf</artifactId>
        <version>${version.paxexam}</version>
      </dependency>
      <dependency>
        <groupId>org.ops4j.pax.exam</groupId>
        <artifactId>pax-exam-junit4</artifactId>
        <version>${version.paxexam}</version>
      </dependency>
      <dependency>
        <groupId>javax.inject</groupId>
        <artifactId>javax.inject</artifactId>
        <version>1</version>
      </dependency>
      <dependency>
        <groupId>org.apache.karaf.features</groupId>
        <artifactId>org.apache.karaf.features.core</artifactId>
        <version>${version.karaf}</version>
      </dependency>
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${version.playwright}</version>
      </dependency>
      <dependency>
        <groupId>com.deque.html.axe-core</groupId>
        <artifactId>playwright</artifactId>
        <version>${version.axe}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.felix</groupId>
        <artifactId>org.apache.felix.healthcheck.api</artifactId>
        <version>${version.felix.healthcheck}</version>
      </dependency>
      <dependency>
        <groupId>com.nulab-inc</groupId>
        <artifactId>zxcvbn</artifactId>
        <version>${version.zxcvbn}</version>
      </dependency>
      <dependency>
        <groupId>com.google.zxing</groupId>
        <artifactId>core</artifactId>
        <version>${version.zxing}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${version.assertj}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${version.awaitility}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${version.jmh}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-generator-annprocess</artifactId>
        <version>${version.jmh}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <!-- With exportAntProperties, 3.2.0 logs a warning for every property of this file. -->
          <version>3.1.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- By default, -DskipTests skips only the unit tests. -->
            <skipITs>${skipTests}</skipITs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial,-try,-requires-automatic</arg>
              <arg>-Werror</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>${tests.jvm.options} ${tests.compilers} @{tests.coverage}</argLine>
            <!-- The default is the file system's order, which differs between machines. -->
            <runOrder>alphabetical</runOrder>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifestFile>${project.build.outputDirectory}/META-INF/MANIFEST.MF</manifestFile>
            </archive>
          </configuration>
        </plugin>
        <!-- The bnd rule for all modules: a package is exported if and only if it is API. -->
        <plugin>
          <groupId>biz.aQute.bnd</groupId>
          <artifactId>bnd-maven-plugin</artifactId>
          <version>${version.bnd}</version>
          <executions>
            <execution>
              <goals>
                <goal>bnd-process</goal>
              </goals>
              <configuration>
                <bnd><![CDATA[
Bundle-SymbolicName: org.${replace;${project.artifactId};-;.}
Bundle-Version: ${module.version}
Bundle-License: Apache-2.0
-exportcontents: org.bowline.api.*,org.bowline.spi.*,org.bowline.*.api
-conditionalpackage: org.bowline.base.*
Import-Package: org.jspecify.annotations;resolution:=optional,*
# Declarative Services decide which components can work, not the resolver.
-dsannotations-options: norequirements
-fixupmessages: "Unused Export-Package instructions"
-noextraheaders: true
-reproducible: true
-contract: *
]]></bnd>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${version.spotless}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.karaf.tooling</groupId>
          <artifactId>karaf-maven-plugin</artifactId>
          <version>${version.karaf}</version>
        </plugin>
        <plugin>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.vafer</groupId>
          <artifactId>jdeb</artifactId>
          <version>1.15</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.9.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>check-build-environment</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>Build with ./mvnw, which brings its own Maven.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                </requireJavaVersion>
                <requirePluginVersions>
                  <unCheckedPluginList>org.apache.maven.plugins:maven-site-plugin</unCheckedPluginList>
                </requirePluginVersions>
                <banDuplicatePomDependencyVersions />
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <palantirJavaFormat>
              <version>${version.palantir.java.format}</version>
              <formatJavadoc>true</formatJavadoc>
            </palantirJavaFormat>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Adds the tests that need a Kubernetes API server; see docs/testing.md. -->
      <id>controllers</id>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-surefire-plugin</artifactId>
              <executions>
                <execution>
                  <id>controllers</id>
                  <goals>
                    <goal>test</goal>
                  </goals>
                  <configuration>
                    <!-- The modules depend on each other, so Maven tests them one after another. Many tests
                      wait for a timeout or a controller, so there are more forks than cores. -->
                    <forkCount>4</forkCount>
                    <includes>
                      <include>**/*ApiIT.java</include>
                    </includes>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- Spotless checks the formatting.
           Error Prone and NullAway check the main code, and every finding is an error. They need the exports in
        .mvn/jvm.config. These checks are off:
          ArrayRecordComponent        Frames and stored values are records around a byte[], to avoid copies.
          InlineFormatString          Long templates are easier to read as constants.
          JdkObsolete                 OSGi's interfaces take a Dictionary.
          MissingSummary              A comment may consist of @param tags if the name says the rest.
          MixedMutabilityReturnType   Callers never modify a returned collection.
          NamedLikeContextualKeyword  "yield" is the name of an action in the API, the shell and the UI.
          StringSplitter              Recommends Guava, which the agent does not contain.
          SystemConsoleNull           Assumes Java 22 to 24. In Java 25, there is no console without a terminal.
          ThreadPriorityCheck         Priorities are only hints for background work. -->
      <id>analysis</id>
      <properties>
        <analysis.disabled>-Xep:ArrayRecordComponent:OFF -Xep:InlineFormatString:OFF -Xep:JdkObsolete:OFF -Xep:MissingSummary:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:NamedLikeContextualKeyword:OFF -Xep:StringSplitter:OFF -Xep:SystemConsoleNull:OFF -Xep:ThreadPriorityCheck:OFF</analysis.disabled>
        <!-- Karaf sets fields with these annotations before it runs a command. -->
        <analysis.injected>org.apache.karaf.shell.api.action.Argument,org.apache.karaf.shell.api.action.lifecycle.Reference</analysis.injected>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>process-sources</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <!-- NullAway reads other modules' package-info, whose annotations may not be on the class path. -->
                    <arg>-Xlint:-classfile</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xplugin:ErrorProne ${analysis.disabled} -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:ExcludedFieldAnnotations=${analysis.injected}</arg>
                  </compilerArgs>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>${version.errorprone}</version>
                    </path>
                    <path>
                      <groupId>com.uber.nullaway</groupId>
                      <artifactId>nullaway</artifactId>
                      <version>${version.nullaway}</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Records what the unit and controller tests cover. jacoco:report then writes target/site/jacoco. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${version.jacoco}</version>
            <configuration>
              <propertyName>tests.coverage</propertyName>
              <includes>
                <include>org/bowline/**</include>
              </includes>
              <excludes>
                <exclude>${coverage.excludes}</exclude>
              </excludes>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- On demand: JMH, see docs/measurements.md. -->
      <id>benchmarks</id>
      <modules>
        <module>benchmarks</module>
      </modules>
    </profile>
  </profiles>
</project>
