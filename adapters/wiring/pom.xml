<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.acko</groupId>
    <artifactId>acko-adapters</artifactId>
    <version>0.3.0</version>
  </parent>
  <artifactId>acko-adapter-wiring</artifactId>
  <name>acko adapter wiring</name>
  <description>The Guice wiring of the core, shared by the operator and the simulator</description>

  <dependencies>
    <dependency>
      <groupId>io.acko</groupId>
      <artifactId>acko-domain</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.acko</groupId>
      <artifactId>acko-application</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>com.google.inject</groupId>
      <artifactId>guice</artifactId>
    </dependency>
  </dependencies>
</project>
