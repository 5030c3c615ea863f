<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.holdfast</groupId>
    <artifactId>holdfast</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>holdfast-policy</artifactId>
  <name>Holdfast :: policy-model/policy</name>
  <description>The records of policies and reports, and their reading and writing. No I/O, no clock, no threads.</description>

  <dependencies>
    <!-- Patterns of policies in linear time, whatever they are. -->
    <dependency>
      <groupId>com.google.re2j</groupId>
      <artifactId>re2j</artifactId>
    </dependency>
    <!-- Tests read policies as people write them. -->
    <dependency>
      <groupId>tools.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Policies from YAML, and checks of generated files, for the tests of other modules. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- The profile "program" leaves an empty jar that looks up to date. -->
              <forceCreation>true</forceCreation>
              <includes>
                <include>dev/holdfast/policy/document/Documents*.class</include>
                <include>dev/holdfast/policy/document/Docs*.class</include>
                <include>dev/holdfast/policy/document/Committed.class</include>
                <include>dev/holdfast/policy/document/ShapeSchema.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
