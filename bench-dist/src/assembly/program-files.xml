<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0">
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/program</directory>
      <outputDirectory/>
      <excludes>
        <exclude>etcd-bench</exclude>
        <!-- each archive adds its own -->
        <exclude>COPYRIGHT</exclude>
        <exclude>**/*.sh</exclude>
      </excludes>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/program</directory>
      <outputDirectory/>
      <includes>
        <include>etcd-bench</include>
        <include>**/*.sh</include>
      </includes>
      <fileMode>0755</fileMode>
    </fileSet>
  </fileSets>
</component>
