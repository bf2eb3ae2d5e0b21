<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>taffrail</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>web-ui</artifactId>
  <description>The dashboard: static files in a jar that the gateway serves.</description>

  <build>
    <resources>
      <resource>
        <directory>dist</directory>
        <targetPath>META-INF/resources/ui</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <!-- Both do nothing when what they would read is as it was. -->
          <execution>
            <id>build</id>
            <phase>generate-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>node</executable>
              <arguments><argument>build/run.mjs</argument><argument>build</argument></arguments>
            </configuration>
          </execution>
          <execution>
            <id>test</id>
            <phase>test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${skipTests}</skip>
              <executable>node</executable>
              <arguments><argument>build/run.mjs</argument><argument>test</argument></arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
