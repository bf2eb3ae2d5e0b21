<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>gateway-service</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>gateway-registry-api</artifactId>
  <description>The schema registry of a gateway: its topic and its REST API.</description>

  <dependencies>
    <dependency><groupId>io.taffrail</groupId><artifactId>schema-rules</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-http-server</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-coordinator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-coordinator</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
