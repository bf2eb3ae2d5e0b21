<configuration>
  <!-- Millions of events in a second; a replay of one seed wants to see them: -Dlog=INFO. -->
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%-5level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <root level="${log:-OFF}"><appender-ref ref="STDOUT"/></root>
</configuration>
