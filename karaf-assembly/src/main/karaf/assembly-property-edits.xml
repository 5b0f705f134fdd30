<?xml version="1.0" encoding="UTF-8"?>
<property-edits xmlns="http://karaf.apache.org/tools/property-edits/1.0.0">
  <edits>
    <!-- Modules can be removed at runtime, so a missing service must not prevent a feature from being installed. -->
    <edit>
      <file>org.apache.karaf.features.cfg</file>
      <operation>put</operation>
      <key>serviceRequirements</key>
      <value>disable</value>
    </edit>
    <!-- Several agents can share the installation directory, so nothing may write to it. -->
    <edit>
      <file>org.apache.karaf.features.cfg</file>
      <operation>put</operation>
      <key>configCfgStore</key>
      <value>false</value>
    </edit>
  </edits>
</property-edits>
