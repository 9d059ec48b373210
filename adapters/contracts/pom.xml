<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.acko</groupId>
    <artifactId>acko-adapters</artifactId>
    <version>0.3.0</version>
  </parent>
  <artifactId>acko-port-contracts</artifactId>
  <name>acko port contracts</name>
  <description>Abstract JUnit tests that an adapter of each port must pass</description>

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
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The launcher runs no tests, but Maven still needs this jar to exist. -->
      <id>launcher</id>
      <properties>
        <maven.main.skip>true</maven.main.skip>
      </properties>
    </profile>
  </profiles>
</project>
