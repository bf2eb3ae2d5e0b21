<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>gateway-service</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>gateway-core</artifactId>
  <description>What producing and consuming share: permissions, memory limits, JSON, schemas, filters and key indexes.</description>

  <dependencies>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-cluster-client</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>operations</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>schema-formats</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- Schemas in memory, for the tests of the other modules. -->
          <execution><goals><goal>test-jar</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
