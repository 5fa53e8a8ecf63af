<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <conversionRule conversionWord="request" class="coffer.node.cli.RequestIdConverter"/>
  <!-- Standard output is for what the operator should read; the log goes to standard error. -->
  <appender name="log" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="coffer.node.cli.LogEncoder">
      <format>${COFFER_LOG_FORMAT:-text}</format>
      <pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSS'Z'",UTC} %-5level %logger{30} %request%msg%n%ex{8}</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.pekko" level="WARN"/>
  <!-- It says five times a second that a zone's nodes have not found each other yet. -->
  <logger name="org.apache.pekko.cluster.sharding" level="ERROR"/>
  <!-- It says for each message on its way that a node has started anew. -->
  <logger name="org.apache.pekko.remote.artery.compress" level="ERROR"/>
  <!-- It tells of a phase that took its whole time, which ZoneCluster allows the last one. -->
  <logger name="org.apache.pekko.actor.CoordinatedShutdown" level="ERROR"/>
  <!-- Main says it in one line. -->
  <logger name="org.apache.pekko.io.TcpListener" level="OFF"/>
  <logger name="org.apache.ratis" level="ERROR"/>
  <logger name="io.netty" level="WARN"/>
  <!-- The clients for outgoing requests. At DEBUG these write out requests, with tokens and keys. -->
  <logger name="org.apache.hc" level="WARN"/>
  <logger name="software.amazon.awssdk" level="ERROR"/>
  <root level="${COFFER_LOG_LEVEL:-INFO}">
    <appender-ref ref="log"/>
  </root>
</configuration>
