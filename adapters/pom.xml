<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.acko</groupId>
    <artifactId>acko</artifactId>
    <version>0.3.0</version>
  </parent>
  <artifactId>acko-adapters</artifactId>
  <packaging>pom</packaging>
  <name>acko adapters</name>
  <description>What plugs into the ports</description>

  <modules>
    <module>contracts</module>
    <module>crd</module>
    <module>kubernetes</module>
    <module>aerospike</module>
    <module>pod</module>
    <module>webhook</module>
    <module>observability</module>
    <module>ui</module>
    <module>wiring</module>
    <module>cli</module>
    <module>statuspage</module>
    <module>simulation</module>
    <module>testkit</module>
  </modules>
</project>
