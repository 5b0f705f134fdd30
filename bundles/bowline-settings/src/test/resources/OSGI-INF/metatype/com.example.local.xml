<metatype:MetaData xmlns:metatype="http://www.osgi.org/xmlns/metatype/v1.2.0">
  <OCD id="com.example.local" name="Hello" description="A form of a plug-in.">
    <AD id="count" type="Integer" name="Count"/>
    <AD id="loud" type="Boolean" name="Loud" default="false"/>
    <AD id="words" type="String" name="Words" cardinality="2147483647" default="a,b"/>
  </OCD>
</metatype:MetaData>
