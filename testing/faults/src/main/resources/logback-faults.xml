<!-- What clients complain of while something is broken, beside the folders of the nodes. -->
<configuration>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>${clients.log}</file>
    <encoder><pattern>%d{HH:mm:ss.SSS} %level %logger{0}: %msg%n%ex{short}</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="file"/></root>
</configuration>
