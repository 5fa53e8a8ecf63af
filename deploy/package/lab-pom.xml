<?xml version="1.0" encoding="UTF-8"?>
<!-- Describes the jar beside it to projects that use @CofferLab. See docs/guide/test-kit.md#junit. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.coffer</groupId>
  <artifactId>lab</artifactId>
  <version>@VERSION@</version>
  <name>Coffer: lab</name>
  <licenses>
    <license>
      <name>Apache-2.0</name>
    </license>
  </licenses>
  <dependencies>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>@JACKSON@</version>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>1.0.1</version>
    </dependency>
  </dependencies>
</project>
