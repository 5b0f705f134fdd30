<?xml version="1.0" encoding="UTF-8"?>
<!-- Prevents Maven from reading the settings in the service user's home directory. -->
<settings>
  <offline>true</offline>
</settings>
