<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.coffer</groupId>
    <artifactId>coffer</artifactId>
    <version>0.6.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>packages</artifactId>
  <packaging>pom</packaging>
  <name>Coffer: packages</name>

  <properties>
    <archive.skip>false</archive.skip>
  </properties>

  <!-- The archive is made of node/target and the lab, which must be complete before. -->
  <dependencies>
    <dependency>
      <groupId>io.coffer</groupId>
      <artifactId>lab</artifactId>
    </dependency>
    <dependency>
      <groupId>io.coffer</groupId>
      <artifactId>node</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The libraries with their licenses, which package/archive completes to the bill of materials. -->
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <skip>${archive.skip}</skip>
              <includeProvidedScope>false</includeProvidedScope>
              <outputFormat>json</outputFormat>
              <outputName>libraries.cdx</outputName>
              <projectType>application</projectType>
              <schemaVersion>1.6</schemaVersion>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${archive.skip}</skip>
              <executable>${project.basedir}/package/archive</executable>
              <arguments>
                <argument>${project.version}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>check</id>
            <phase>integration-test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${archive.skip}</skip>
              <executable>${project.basedir}/package/check-archive</executable>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>quick</id>
      <properties>
        <archive.skip>true</archive.skip>
      </properties>
    </profile>
  </profiles>
</project>
