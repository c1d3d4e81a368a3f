<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.etcdbench</groupId>
    <artifactId>etcd-bench</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>bench-default-junit</artifactId>
  <packaging>pom</packaging>
  <name>bench-default-junit</name>
  <description>The JUnit of a project that has none of its own</description>

  <!--
    Maven takes the version that is nearest to the project. This POM puts ours one level deeper
    than the one that a project's junit-jupiter brings, whichever is declared first.
  -->
  <dependencies>
    <!-- the chain to gRPC and Netty, which bench-junit excludes from bench-api -->
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-default-jetcd</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>
</project>
