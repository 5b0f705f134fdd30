<metatype:MetaData xmlns:metatype="http://www.osgi.org/xmlns/metatype/v1.2.0">
  <OCD id="com.example.ratio" name="Hello" description="A form of a plug-in.">
    <AD id="ratio" type="Double" name="Ratio"/>
  </OCD>
</metatype:MetaData>
