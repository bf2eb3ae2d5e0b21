<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>taffrail</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>gateway-service</artifactId>
  <packaging>pom</packaging>
  <description>The HTTP APIs and the group and transaction coordinators.</description>

  <modules>
    <module>cluster-client</module>
    <module>coordinator</module>
    <module>core</module>
    <module>producer</module>
    <module>consumer</module>
    <module>http-server</module>
    <module>records-api</module>
    <module>admin-api</module>
    <module>registry-api</module>
    <module>monitoring</module>
    <module>dashboard</module>
    <module>app</module>
  </modules>

  <!-- MemoryCluster runs their handlers. Their own dependencies would add Spring Boot's auto-configuration to the tests. -->
  <dependencies>
    <dependency>
      <groupId>io.taffrail</groupId>
      <artifactId>broker-service</artifactId>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.taffrail</groupId>
      <artifactId>controller-service</artifactId>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
