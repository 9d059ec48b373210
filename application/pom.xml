<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.acko</groupId>
    <artifactId>acko</artifactId>
    <version>0.3.0</version>
  </parent>
  <artifactId>acko-application</artifactId>
  <name>acko application</name>
  <description>Use cases and ports, without framework dependencies</description>

  <properties>
    <test.jvmArgs>${short-lived.jvmArgs} ${junit.concurrency}</test.jvmArgs>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.acko</groupId>
      <artifactId>acko-domain</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.acko</groupId>
      <artifactId>acko-domain</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
