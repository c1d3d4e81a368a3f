<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.etcdbench</groupId>
    <artifactId>etcd-bench</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>bench-junit</artifactId>
  <name>bench-junit</name>
  <description>JUnit Jupiter extension for etcd benchmarks</description>

  <properties>
    <!-- these tests take less time than starting another process -->
    <tests.forks>1</tests.forks>
    <javadoc.sources>${javadoc.librarySources}</javadoc.sources>
    <javadoc.overview>../bench-api/src/main/javadoc/overview.html</javadoc.overview>
  </properties>

  <dependencies>
    <!-- with Maven, a test dependency must not change the application's gRPC and Netty -->
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-api</artifactId>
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
          <groupId>com.google.protobuf</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-default-junit</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-model</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
