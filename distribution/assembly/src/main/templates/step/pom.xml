<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.runink</groupId>
    <artifactId>runink-plugin</artifactId>
    <version>@VERSION@</version>
    <relativePath/>
  </parent>
  <groupId>@GROUP@</groupId>
  <artifactId>@NAME@</artifactId>
  <version>1.0.0</version>

  <repositories>
    <repository>
      <!-- The plugin API ships with Runink, in the 'maven' directory of the installation. -->
      <id>runink</id>
      <url>@MAVEN@</url>
      <releases><checksumPolicy>ignore</checksumPolicy></releases>
      <snapshots><checksumPolicy>ignore</checksumPolicy></snapshots>
    </repository>
  </repositories>
</project>
