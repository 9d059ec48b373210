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

  <profiles>
    <profile>
      <!-- Runs the mutation test instead of the normal tests; see bootstrap/docs/development/testing.md. -->
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>mutation-jdk</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireJavaVersion>
                      <version>[25,)</version>
                      <message>PIT ignores toolchains and runs the tests on Maven's own JDK. Set JAVA_HOME to JDK 25.</message>
                    </requireJavaVersion>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <!-- The property of the same name would skip PIT too. -->
              <skipTests>true</skipTests>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <phase>test</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <!-- To add a class, list it here and its tests below. The final * includes nested classes. -->
              <targetClasses>
                <class>io.acko.domain.breaker.*</class>
                <class>io.acko.domain.disruption.facts.DataLossOverride*</class>
                <class>io.acko.domain.disruption.facts.MinClusterSize*</class>
                <class>io.acko.domain.disruption.facts.RecordHolders*</class>
                <class>io.acko.domain.disruption.facts.RequiredMembers*</class>
                <class>io.acko.domain.disruption.tracking.DataLossDetector*</class>
                <class>io.acko.domain.disruption.tracking.RecoveryTracker*</class>
                <class>io.acko.domain.failure.*</class>
                <class>io.acko.domain.observation.PodAdmission*</class>
                <class>io.acko.domain.policy.preflight.SuccessorCheck*</class>
                <class>io.acko.domain.policy.resources.RepairPolicy*</class>
                <class>io.acko.domain.reconcile.OutcomeEvaluator*</class>
              </targetClasses>
              <targetTests>
                <test>io.acko.domain.breaker.*</test>
                <test>io.acko.domain.disruption.DataLossDetectorTest</test>
                <test>io.acko.domain.disruption.DataLossOverrideTest</test>
                <test>io.acko.domain.disruption.LostHistoryTest</test>
                <test>io.acko.domain.disruption.MinClusterSizeTest</test>
                <test>io.acko.domain.disruption.MissingDataFilesTest</test>
                <test>io.acko.domain.disruption.RecordHoldersTest</test>
                <test>io.acko.domain.disruption.RecordSurvivalTest</test>
                <test>io.acko.domain.disruption.RecoveryTrackerTest</test>
                <test>io.acko.domain.disruption.RequiredMembersTest</test>
                <test>io.acko.domain.disruption.ServerFateTest</test>
                <test>io.acko.domain.failure.*</test>
                <test>io.acko.domain.observation.PodAdmissionTest</test>
                <test>io.acko.domain.policy.preflight.SuccessorCheckTest</test>
                <test>io.acko.domain.policy.resources.RepairPolicyTest</test>
                <test>io.acko.domain.reconcile.OutcomeEvaluatorRulesTest</test>
              </targetTests>
              <excludedTestClasses>
                <!-- The score must not depend on random inputs. -->
                <test>*PropertiesTest</test>
              </excludedTestClasses>
              <excludedGroups>
                <group>full</group>
                <group>nightly</group>
              </excludedGroups>
              <mutationThreshold>90</mutationThreshold>
              <!-- Surefire's options reserve 1 GB for each JVM and run tests concurrently, which mixes up their coverage. -->
              <parseSurefireConfig>false</parseSurefireConfig>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <jvmArgs>
                <arg>-XX:TieredStopAtLevel=1</arg>
                <arg>-XX:+UseSerialGC</arg>
                <arg>-Xmx512m</arg>
              </jvmArgs>
              <threads>2</threads>
              <!-- In milliseconds. A timeout counts as a killed mutant, so a busy machine must not cause one. -->
              <timeoutConstant>30000</timeoutConstant>
              <outputFormats>
                <format>HTML</format>
                <format>CSV</format>
              </outputFormats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
