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
  <artifactId>bowline-agent</artifactId>
  <packaging>karaf-assembly</packaging>
  <name>Bowline :: packed agent</name>
  <description>The packaged agent: Karaf, Bowline's modules and a small launcher.</description>

  <dependencies>
    <dependency>
      <groupId>org.apache.karaf.features</groupId>
      <artifactId>framework</artifactId>
      <version>${version.karaf}</version>
      <type>kar</type>
    </dependency>
    <dependency>
      <groupId>org.apache.karaf.features</groupId>
      <artifactId>standard</artifactId>
      <version>${version.karaf}</version>
      <classifier>features</classifier>
      <type>xml</type>
    </dependency>
    <dependency>
      <groupId>org.bowline</groupId>
      <artifactId>bowline-features</artifactId>
      <version>${project.version}</version>
      <classifier>features</classifier>
      <type>xml</type>
    </dependency>
    <dependency>
      <groupId>org.bowline</groupId>
      <artifactId>bowline-cli</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- Only "bowline pack" uses these, to check a site file. -->
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.karaf.tooling</groupId>
        <artifactId>karaf-maven-plugin</artifactId>
        <extensions>true</extensions>
        <configuration>
          <archiveZip>false</archiveZip>
          <archiveTarGz>true</archiveTarGz>
          <useReferenceUrls>true</useReferenceUrls>
          <javase>${maven.compiler.release}</javase>
          <featuresProcessing>${project.build.directory}/org.apache.karaf.features.xml</featuresProcessing>
          <!-- Written to etc/config.properties. Karaf's plugin resolves the features before it copies custom.properties. -->
          <config>
            <!-- Karaf 4.4 declares no execution environment after Java 21. -->
            <eecap-25>${eecap-21}, osgi.ee; osgi.ee="JavaSE"; version:List&lt;Version&gt;="22,23,24,25"</eecap-25>
            <!-- The newer shell imports its own version of the principal classes, which are the same in Karaf 4.4. -->
            <org.osgi.framework.system.packages.extra>sun.misc, org.apache.karaf.jaas.boot.principal;version=${version.karaf.shell}</org.osgi.framework.system.packages.extra>
          </config>
          <!-- List every required Karaf feature here, because installing one later would restart running bundles. -->
          <startupFeatures>${module.features}framework,scr,shell,bundle,log,eventadmin</startupFeatures>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- Each module is a separate boot feature, so that it can be replaced independently. The API is installed as their dependency. -->
          <execution>
            <id>list-modules</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <loadfile property="module.features" srcFile="${maven.multiModuleProjectDirectory}/features/src/main/feature/features.xml">
                  <filterchain>
                    <containsregex pattern='.*feature name="(bowline-(?!api")[a-z-]+)" version="..project.version.".*' replace="\1," />
                    <striplinebreaks />
                  </filterchain>
                </loadfile>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>fill-in-versions</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="src/main/karaf/org.apache.karaf.features.xml" todir="${project.build.directory}" overwrite="true" encoding="UTF-8">
                  <filterchain>
                    <expandproperties />
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
          <!-- Removes the parts of Karaf's framework archive that the agent does not use. -->
          <execution>
            <id>remove-unused-files</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="home" value="${project.build.directory}/assembly" />
                <delete includeemptydirs="true">
                  <fileset dir="${home}" includes="deploy/**,data/**,instances/**,lib/endorsed/**,lib/ext/**,lib/README,lib/boot/README,lib/boot/org.apache.karaf.specs.activator-*.jar" />
                  <fileset dir="${home}/bin" />
                  <fileset dir="${home}/system" includes="org/eclipse/platform/**,org/jline/jline/3.*/**,org/ops4j/pax/logging/pax-logging-logback/**" />
                  <fileset dir="${home}/etc" includes="bowline.yaml,org.apache.karaf.kar.cfg,org.apache.felix.fileinstall-deploy.cfg,equinox-debug.properties,all.policy,keys.properties,org.apache.karaf.features.repos.cfg,jmx.acl.*.cfg" />
                </delete>
                <mkdir dir="${home}/lib/bowline" />
                <copy todir="${home}/bin">
                  <fileset dir="${maven.multiModuleProjectDirectory}/cli/src/main/sh" />
                </copy>
                <copy file="${org.bowline:bowline-cli:jar}" tofile="${home}/lib/bowline/bowline-cli.jar" />
                <copy file="${com.networknt:json-schema-validator:jar}" todir="${home}/lib/bowline/pack" />
                <copy file="${org.slf4j:slf4j-api:jar}" todir="${home}/lib/bowline/pack" />
                <copy file="${org.slf4j:slf4j-nop:jar}" todir="${home}/lib/bowline/pack" />
                <copy todir="${home}">
                  <fileset dir="${maven.multiModuleProjectDirectory}" includes="LICENSE,README.md,CONTRIBUTING.md,docs/**" />
                </copy>
                <!-- Copies the modules' documentation into the main docs directory, and rewrites the links to match. -->
                <copy todir="${home}/docs" flatten="true">
                  <fileset dir="${maven.multiModuleProjectDirectory}/bundles" includes="*/docs/*" />
                </copy>
                <replaceregexp match="\]\((\.\./)+((bundles/)?bowline-[a-z-]+/)?docs/" replace="](" flags="g" encoding="UTF-8">
                  <fileset dir="${home}/docs" includes="*.md" />
                </replaceregexp>
                <replaceregexp file="${home}/README.md" match="\]\(bundles/[a-z-]+/" replace="](" flags="g" encoding="UTF-8" />
                <chmod dir="${home}/bin" perm="755" includes="*" />
              </target>
            </configuration>
          </execution>
          <execution>
            <id>generate-files</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="tools" value="${project.build.directory}/tools" />
                <mkdir dir="${tools}" />
                <javac srcdir="src/build/java" destdir="${tools}" includeantruntime="false" encoding="UTF-8" debug="true" />
                <copy todir="${project.build.directory}/licenses" overwrite="true" encoding="UTF-8">
                  <fileset dir="src/main/licenses" />
                  <filterchain>
                    <expandproperties />
                  </filterchain>
                </copy>
                <java classname="org.bowline.assembly.GeneratedFiles" classpath="${tools}" fork="true" failonerror="true">
                  <jvmarg value="-XX:+UseSerialGC" />
                  <arg file="${basedir}" />
                  <arg value="${project.version}" />
                  <arg value="${project.build.outputTimestamp}" />
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes>
              <include>src/build/java/**/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>jdeb</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <deb>${project.build.directory}/bowline_${project.version}_all.deb</deb>
          <controlDir>${basedir}/src/main/deb/control</controlDir>
          <attach>false</attach>
          <dataSet>
            <data>
              <type>directory</type>
              <src>${project.build.directory}/assembly</src>
              <excludes>bin/**,docs/**,*.md,LICENSE</excludes>
              <mapper>
                <type>perm</type>
                <prefix>/usr/share/bowline</prefix>
                <filemode>644</filemode>
                <dirmode>755</dirmode>
              </mapper>
            </data>
            <data>
              <type>directory</type>
              <src>${project.build.directory}/assembly</src>
              <includes>bin/*</includes>
              <mapper>
                <type>perm</type>
                <prefix>/usr/share/bowline</prefix>
                <filemode>755</filemode>
                <dirmode>755</dirmode>
              </mapper>
            </data>
            <data>
              <type>directory</type>
              <src>${project.build.directory}/assembly</src>
              <includes>docs/**,*.md</includes>
              <mapper>
                <type>perm</type>
                <prefix>/usr/share/doc/bowline</prefix>
                <filemode>644</filemode>
                <dirmode>755</dirmode>
              </mapper>
            </data>
            <data>
              <type>directory</type>
              <src>${project.build.directory}/deb</src>
              <mapper>
                <type>perm</type>
                <filemode>644</filemode>
                <dirmode>755</dirmode>
              </mapper>
            </data>
            <data>
              <type>directory</type>
              <src>${basedir}/src/main/deb/root</src>
              <excludes>usr/bin/*,**/setup-hint,**/manage-host</excludes>
              <mapper>
                <type>perm</type>
                <filemode>644</filemode>
                <dirmode>755</dirmode>
              </mapper>
            </data>
            <data>
              <type>directory</type>
              <src>${basedir}/src/main/deb/root</src>
              <includes>usr/bin/*,**/setup-hint,**/manage-host</includes>
              <mapper>
                <type>perm</type>
                <filemode>755</filemode>
                <dirmode>755</dirmode>
              </mapper>
            </data>
          </dataSet>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
