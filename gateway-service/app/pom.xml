<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>gateway-service</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>gateway-app</artifactId>
  <description>A gateway as a Spring application.</description>

  <properties>
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-coordinator</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-dashboard</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-registry-api</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>service</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>web-ui</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <!-- Its libraries alone: the starters would add filters that read the bodies of forms, which are records. -->
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-web</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-oauth2-resource-server</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-oauth2-jose</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-oauth2-client</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-coordinator</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
