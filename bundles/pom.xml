<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.bowline</groupId>
    <artifactId>bowline</artifactId>
    <version>0.1.0</version>
  </parent>

  <!-- Shared by all modules: the bnd configuration, annotations and test libraries. -->
  <artifactId>bowline-bundles</artifactId>
  <packaging>pom</packaging>
  <name>Bowline :: bundles</name>

  <!-- A parallel build starts modules in the order in which they become ready. Those that depend on other features
    therefore come last, and several of them can only be built one after another. Three slow modules are listed just
    before them, so that both cores stay busy during that time. They must not be dependencies of that chain. -->
  <modules>
    <module>bowline-api</module>
    <module>bowline-base</module>
    <module>bowline-spi</module>
    <module>bowline-kubernetes-client</module>
    <module>bowline-content</module>
    <module>bowline-update</module>
    <module>bowline-rest</module>
    <module>bowline-driver-process</module>
    <module>bowline-registry</module>
    <module>bowline-backup</module>
    <module>bowline-transport-tls</module>
    <module>bowline-transport-ssh</module>
    <module>bowline-pairing</module>
    <module>bowline-identity</module>
    <module>bowline-audit</module>
    <module>bowline-installer</module>
    <module>bowline-settings</module>
    <module>bowline-monitoring</module>
    <module>bowline-power</module>
    <module>bowline-time</module>
    <module>bowline-local-ui</module>
    <module>bowline-cluster</module>
    <module>bowline-group</module>
    <module>bowline-driver-kubernetes</module>
    <module>bowline-peers</module>
    <module>bowline-join-tokens</module>
    <module>bowline-volumes</module>
    <module>bowline-applications</module>
    <module>bowline-ingress</module>
    <module>bowline-network-policy</module>
    <module>bowline-graphs</module>
    <module>bowline-site</module>
    <module>bowline-shell</module>
  </modules>

  <!-- For a module with src/main/ui or docs; see docs/ui-extensions.md. -->
  <properties>
    <ui.folder>bowline-ui</ui.folder>
    <ui.imports>--external:bowline --alias:preact/jsx-runtime=bowline</ui.imports>
    <ui.docs>docs</ui.docs>
    <ui.tools>${maven.multiModuleProjectDirectory}/bundles/target/ui-tools</ui.tools>
    <!-- If esbuild has no artifact for this platform, specify an installed binary: -Desbuild.executable=... -->
    <esbuild.system>linux-x64</esbuild.system>
    <esbuild.executable>${ui.tools}/esbuild/bin/esbuild</esbuild.executable>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.bowline</groupId>
      <artifactId>bowline-base</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.annotation.versioning</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.annotation.bundle</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.service.component.annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.service.metatype.annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${ui.docs}</directory>
        <includes>
          <include>*.md</include>
          <include>*.png</include>
        </includes>
        <excludes>
          <exclude>README.md</exclude>
        </excludes>
        <targetPath>bowline-ui/docs</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- All modules share the markers, so the tools are unpacked once: by this project, unless it is left out.
        Each item needs its own includes, or the plugin looks for a marker other than the one it writes. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>ui-tools</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>preact</artifactId>
                  <version>${version.preact}</version>
                  <includes>META-INF/resources/webjars/**</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>META-INF/resources/webjars/preact/[^/]+/</pattern>
                      <replacement>node_modules/preact/</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>uplot</artifactId>
                  <version>${version.uplot}</version>
                  <includes>META-INF/resources/webjars/**</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>META-INF/resources/webjars/uplot/[^/]+/</pattern>
                      <replacement>node_modules/uplot/</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>typescript</artifactId>
                  <version>${version.typescript}</version>
                  <includes>META-INF/resources/webjars/typescript/*/lib/typescript.js,META-INF/resources/webjars/typescript/*/lib/lib*.d.ts</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>META-INF/resources/webjars/typescript/[^/]+/</pattern>
                      <replacement>node_modules/typescript/</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>esbuild__${esbuild.system}</artifactId>
                  <version>${version.esbuild}</version>
                  <includes>META-INF/resources/webjars/**</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>META-INF/resources/webjars/esbuild__[^/]+/[^/]+/</pattern>
                      <replacement>esbuild/</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${ui.tools}</outputDirectory>
              <markersDirectory>${ui.tools}</markersDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- bnd copies the classes of bowline-base to these; the compiler would see the copies of the last build. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>copies-of-base</id>
            <phase>initialize</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.outputDirectory}/org/bowline/base</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>biz.aQute.bnd</groupId>
        <artifactId>bnd-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>ui</id>
      <activation>
        <file>
          <exists>src/main/ui/index.tsx</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>ui</id>
                <phase>process-resources</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <chmod file="${esbuild.executable}" perm="u+x" />
                    <exec executable="${esbuild.executable}" dir="src/main/ui" failonerror="true">
                      <arg line="index.tsx --bundle --format=esm --target=es2022 --charset=utf8 ${ui.imports}" />
                      <!-- No async, and otherwise the syntax as written, so that HtmlUnit can run it in tests. Its
                        parser rejects classes, spread in a call, and await as an argument. -->
                      <arg line="--supported:async-await=false --minify-whitespace --minify-identifiers" />
                      <arg line="--legal-comments=none --log-level=warning" />
                      <arg value="--outdir=${project.build.outputDirectory}/${ui.folder}" />
                    </exec>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>esbuild-mac-arm64</id>
      <activation>
        <os>
          <family>mac</family>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <esbuild.system>darwin-arm64</esbuild.system>
      </properties>
    </profile>
    <profile>
      <id>esbuild-windows-x64</id>
      <activation>
        <os>
          <family>windows</family>
        </os>
      </activation>
      <properties>
        <!-- The latest version published for Windows. -->
        <version.esbuild>0.25.9</version.esbuild>
        <esbuild.system>win32-x64</esbuild.system>
        <esbuild.executable>${ui.tools}/esbuild/esbuild.exe</esbuild.executable>
      </properties>
    </profile>
  </profiles>
</project>
