<configuration>
  <!-- Logs problems to stderr. The run command replaces this configuration. -->
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="ch.qos.logback.core.encoder.LayoutWrappingEncoder">
      <layout class="io.acko.bootstrap.config.SafeLogLayout">
        <pattern>%-5level %msg%n</pattern>
      </layout>
    </encoder>
  </appender>
  <!-- Suppresses the warning about v1alpha1 API versions. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
