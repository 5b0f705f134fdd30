<?xml version="1.0" encoding="UTF-8"?>
<featuresProcessing xmlns="http://karaf.apache.org/xmlns/features-processing/v1.0.0">
  <bundleReplacements>
    <!-- In Karaf 4.4, these call Subject.getSubject, which always throws since Java 24 (JEP 486). -->
    <bundle mode="maven" originalUri="mvn:org.apache.karaf.shell/org.apache.karaf.shell.core/[4.4,4.5)"
        replacement="mvn:org.apache.karaf.shell/org.apache.karaf.shell.core/${version.karaf.shell}" />
    <bundle mode="maven" originalUri="mvn:org.apache.karaf.bundle/org.apache.karaf.bundle.core/[4.4,4.5)"
        replacement="mvn:org.apache.karaf.bundle/org.apache.karaf.bundle.core/${version.karaf.shell}" />
    <bundle mode="maven" originalUri="mvn:org.apache.karaf.services/org.apache.karaf.services.eventadmin/[4.4,4.5)"
        replacement="mvn:org.apache.karaf.services/org.apache.karaf.services.eventadmin/${version.karaf.shell}" />
    <!-- The newer shell needs JLine 4, and its commands must use the same version. -->
    <bundle mode="maven" originalUri="mvn:org.jline/jline/[3,4)" replacement="mvn:org.jline/jline/${version.jline}" />
    <bundle mode="maven" originalUri="mvn:org.apache.karaf.shell/org.apache.karaf.shell.commands/[4.4,4.5)"
        replacement="mvn:org.apache.karaf.shell/org.apache.karaf.shell.commands/${version.karaf.shell}" />
  </bundleReplacements>
</featuresProcessing>
