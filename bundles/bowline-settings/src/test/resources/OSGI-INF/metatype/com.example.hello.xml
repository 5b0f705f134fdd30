<metatype:MetaData xmlns:metatype="http://www.osgi.org/xmlns/metatype/v1.2.0">
  <OCD id="com.example.hello" name="Hello" description="A form of a plug-in.">
    <AD id="greeting" type="String" name="Greeting" default="hello\, world"/>
    <AD id="token" type="Password" name="Token"/>
  </OCD>
</metatype:MetaData>
