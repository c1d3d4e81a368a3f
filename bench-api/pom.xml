<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- declares gRPC and Netty, and says why they are inherited -->
  <parent>
    <groupId>org.etcdbench</groupId>
    <artifactId>bench-default-grpc</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../bench-bom/grpc/pom.xml</relativePath>
  </parent>

  <artifactId>bench-api</artifactId>
  <name>bench-api</name>
  <description>Java library for running etcd benchmarks</description>

  <dependencies>
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-report</artifactId>
    </dependency>
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-core</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>io.github.git-commit-id</groupId>
        <artifactId>git-commit-id-maven-plugin</artifactId>
        <version>9.2.0</version>
        <executions>
          <execution>
            <id>commit</id>
            <phase>initialize</phase>
            <goals>
              <goal>revision</goal>
            </goals>
            <configuration>
              <generateGitPropertiesFile>true</generateGitPropertiesFile>
              <generateGitPropertiesFilename>${project.build.outputDirectory}/org/etcdbench/api/internal/git.properties</generateGitPropertiesFilename>
              <includeOnlyProperties>
                <property>git.commit.id.abbrev</property>
                <property>git.commit.time</property>
              </includeOnlyProperties>
              <dateFormat>yyyy-MM-dd</dateFormat>
              <dateFormatTimeZone>UTC</dateFormatTimeZone>
              <failOnNoGitDirectory>false</failOnNoGitDirectory>
              <failOnUnableToExtractRepoInfo>false</failOnUnableToExtractRepoInfo>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
