<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>taffrail</artifactId>
    <version>0.6.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>simulation</artifactId>
  <description>A whole node on one thread from one seed.</description>

  <properties>
    <!-- ./test runs them at the lowest priority, so they wait while other tests use the CPU. -->
    <test.limit>45 m</test.limit>
    <test.process.limit.seconds>4800</test.process.limit.seconds>
    <simulation.forks>2</simulation.forks>
    <test.forks>${simulation.forks}</test.forks>
  </properties>

  <dependencies>
    <dependency><groupId>io.taffrail</groupId><artifactId>backup-mirror</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>broker-service</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>controller-service</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-coordinator</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-producer</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-consumer</artifactId></dependency>
  </dependencies>
</project>
