<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>containers</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/containers</directory>
      <outputDirectory/>
      <fileMode>0644</fileMode>
    </fileSet>
  </fileSets>
</assembly>
