<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.etcdbench</groupId>
    <artifactId>etcd-bench</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>bench-bom</artifactId>
  <packaging>pom</packaging>
  <name>bench-bom</name>
  <description>Compatible versions of etcd-bench, Netty and gRPC</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.etcdbench</groupId>
        <artifactId>bench-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.etcdbench</groupId>
        <artifactId>bench-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.etcdbench</groupId>
        <artifactId>bench-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.etcdbench</groupId>
        <artifactId>bench-report</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.8.0</version>
        <executions>
          <!-- omit the parent, so that its JUnit and Jackson versions are not imposed on users -->
          <execution>
            <id>alone</id>
            <phase>process-resources</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>bom</flattenMode>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <updatePomFile>true</updatePomFile>
              <pomElements>
                <dependencyManagement>extended_interpolate</dependencyManagement>
                <dependencies>remove</dependencies>
                <properties>remove</properties>
                <url>resolve</url>
                <scm>resolve</scm>
                <developers>resolve</developers>
              </pomElements>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
