<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n%nopex</pattern>
    </encoder>
  </appender>
  <!-- The SDK tells of each connection that a fault broke: outcomes stand in the history. -->
  <logger name="software.amazon.awssdk" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
