<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>samples</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <etcd-bench.version>0.1.0-SNAPSHOT</etcd-bench.version>
    <jmh.version>1.37</jmh.version>
    <!-- mvn -q compile exec:exec -Dsample=NAME -->
    <sample>Sample1Blocking</sample>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-api</artifactId>
      <version>${etcd-bench.version}</version>
    </dependency>
    <!-- prints progress and warnings -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>2.0.20</version>
      <scope>runtime</scope>
    </dependency>
    <!-- only for Sample5Jmh -->
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <version>${jmh.version}</version>
    </dependency>
    <!-- only for ReadsTest -->
    <dependency>
      <groupId>org.etcdbench</groupId>
      <artifactId>bench-junit</artifactId>
      <version>${etcd-bench.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.14.1</version>
        <configuration>
          <annotationProcessorPaths>
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.5.4</version>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <executable>${java.home}/bin/java</executable>
          <arguments>
            <argument>-classpath</argument>
            <classpath />
            <argument>samples.${sample}</argument>
          </arguments>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
