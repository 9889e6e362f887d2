<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.runink</groupId>
    <artifactId>runink-distribution</artifactId>
    <version>1.0.0</version>
  </parent>
  <artifactId>runink-house</artifactId>
  <name>Runink distribution: the rules of the house</name>

  <dependencies>
    <dependency>
      <groupId>io.runink</groupId>
      <artifactId>runink-build</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- The distribution under test; its jars are not on this module's class path. -->
    <dependency>
      <groupId>io.runink</groupId>
      <artifactId>runink-assembly</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>${archunit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>biz.aQute.bnd</groupId>
      <artifactId>biz.aQute.resolve</artifactId>
      <version>${bnd.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>${slf4j.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <!-- The jars under test are built in the package phase. -->
            <phase>integration-test</phase>
            <configuration>
              <systemPropertyVariables>
                <runink.distribution>${project.basedir}/../assembly/target/runink</runink.distribution>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
