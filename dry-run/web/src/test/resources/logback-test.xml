<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="dev.holdfast.serving.log.FlatJsonEncoder"/>
  </appender>
  <root level="${log.level:-WARN}">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
