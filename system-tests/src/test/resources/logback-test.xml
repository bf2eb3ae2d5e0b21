<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern></encoder>
  </appender>
  <!-- Nodes in this process log to System.out, where tests capture the output of commands. -->
  <logger name="io.taffrail.protocol.access.AuditTrail" level="WARN"/>
  <root level="ERROR"><appender-ref ref="console"/></root>
</configuration>
