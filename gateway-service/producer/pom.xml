<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>gateway-service</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>gateway-producer</artifactId>
  <description>Batching, idempotency keys and transactions, without HTTP or Spring.</description>

  <dependencies>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-core</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-coordinator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-coordinator</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
