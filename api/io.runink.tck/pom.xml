<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.runink</groupId>
    <artifactId>runink-api</artifactId>
    <version>1.1.0</version>
  </parent>
  <artifactId>io.runink.tck</artifactId>
  <name>Runink TCK: the published test kit</name>
  <dependencies>
    <dependency>
      <groupId>io.runink</groupId>
      <artifactId>io.runink.api</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.runink</groupId>
      <artifactId>io.runink.spi</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.runink</groupId>
      <artifactId>io.runink.arrow</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>biz.aQute.bnd</groupId>
        <artifactId>bnd-maven-plugin</artifactId>
      </plugin>
      <!-- SharedFixtures, for the tests of connectors and end-to-end tests. It is not published. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>tests</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- Maven resolves it even in a build without tests. -->
              <skip>false</skip>
              <includes>
                <include>io/runink/tck/sharing/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
