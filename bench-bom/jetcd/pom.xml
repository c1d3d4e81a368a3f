<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.etcdbench</groupId>
    <artifactId>etcd-bench</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>bench-default-jetcd</artifactId>
  <packaging>pom</packaging>
  <name>bench-default-jetcd</name>
  <description>The jetcd of a project that has none of its own</description>

  <!--
    Maven takes the version that is nearest to the project, and puts it on the application's class
    path even if it came from a test dependency. A project's own jetcd brings gRPC at depth 3,
    Vert.x at depth 4, and Netty at depths 4 and 5. The chain of POMs from here through ../vertx to
    ../grpc puts our versions deeper, so that they apply only to a project without jetcd. Gradle
    takes the highest version at any depth, so there ours replace a project's older ones.
  -->
  <dependencies>
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-default-vertx</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <exclusions>
        <exclusion>
          <groupId>io.grpc</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.netty</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>tools.jackson.core</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
