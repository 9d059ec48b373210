<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.acko</groupId>
    <artifactId>acko</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>acko-domain</artifactId>
  <name>acko domain</name>
  <description>Values in, values out: failure kinds, the circuit breaker, the reconcile policies</description>

  <properties>
    <test.jvmArgs>${concurrent.jvmArgs}</test.jvmArgs>
  </properties>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- The compiler itself rejects any other module of the JDK. JSpecify is annotations on the class path. -->
                <arg>--limit-modules</arg>
                <arg>java.base</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
