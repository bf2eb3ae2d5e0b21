<configuration>
  <appender name="console" class="io.taffrail.systemtest.UncapturedAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern></encoder>
  </appender>
  <logger name="io.taffrail.protocol.access.AuditTrail" level="WARN"/>
  <root level="ERROR"><appender-ref ref="console"/></root>
</configuration>
