<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Only the rules that the formatter, the compiler and ArchUnit cannot check. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <module name="JavadocPackage"/>
  <!-- tests share packages with the code under test -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="JavadocPackage|MissingJavadocType"/>
    <property name="files" value="src[\\/]test[\\/]"/>
  </module>
  <module name="RegexpSingleline">
    <property name="format" value="\b(TODO|FIXME|XXX)\b"/>
    <property name="message" value="Finish it, or say it in an issue."/>
  </module>
  <module name="RegexpSingleline">
    <property name="id" value="inheritedStreams"/>
    <property name="format" value="inheritIO\(|Redirect\.INHERIT"/>
    <property name="message" value="Surefire uses the standard streams. Start the process with ChildOutput."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="inheritedStreams"/>
    <property name="files" value="src[\\/]main[\\/]"/>
  </module>
  <module name="TreeWalker">
    <module name="MethodLength">
      <property name="max" value="60"/>
      <property name="countEmpty" value="false"/>
    </module>
    <module name="NestedTryDepth">
      <property name="max" value="1"/>
    </module>
    <module name="NeedBraces"/>
    <module name="AvoidStarImport"/>
    <module name="IllegalImport">
      <property name="illegalPkgs" value="sun, org.junit.Assert"/>
      <property name="illegalClasses" value="org.junit.jupiter.api.Assertions"/>
    </module>
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
  </module>
</module>
