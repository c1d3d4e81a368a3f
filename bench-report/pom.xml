<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.etcdbench</groupId>
    <artifactId>etcd-bench</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>bench-report</artifactId>
  <name>bench-report</name>
  <description>Reports, comparisons and export formats for results</description>

  <properties>
    <!-- bench-api is built later, so the Javadoc has only the packages of bench-core -->
    <javadoc.sources>../bench-core/src/main/java/org/etcdbench</javadoc.sources>
    <javadoc.overview>../bench-core/src/main/javadoc/overview.html</javadoc.overview>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-math3</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>gg.jte</groupId>
      <artifactId>jte-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-csv</artifactId>
    </dependency>
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-core</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- the reference implementation for testing the rank statistics -->
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-statistics-inference</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>gg.jte</groupId>
        <artifactId>jte-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- precompile the templates, so that the jar contains only classes -->
            <phase>process-classes</phase>
            <goals>
              <goal>precompile</goal>
            </goals>
            <configuration>
              <sourceDirectory>${project.basedir}/src/main/jte</sourceDirectory>
              <!-- a separate directory, because the plugin empties the target package -->
              <targetDirectory>${project.build.directory}/jte-classes</targetDirectory>
              <contentType>Html</contentType>
              <packageName>org.etcdbench.report.internal.write</packageName>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>templates</id>
            <phase>process-classes</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.build.directory}/jte-classes</directory>
                  <filtering>false</filtering>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>system</id>
      <properties>
        <!-- the simulations run long enough to gain from the optimizing compiler -->
        <tests.jvm>-XX:+UseSerialGC</tests.jvm>
      </properties>
    </profile>
    <profile>
      <id>system-quick</id>
      <properties>
        <tests.jvm>-XX:+UseSerialGC</tests.jvm>
      </properties>
    </profile>
  </profiles>
</project>
