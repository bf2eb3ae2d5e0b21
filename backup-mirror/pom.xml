<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>taffrail</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>backup-mirror</artifactId>
  <description>Backups, restores and mirrors of a running cluster. They run in the command line, not in a node.</description>

  <dependencies>
    <dependency><groupId>io.taffrail</groupId><artifactId>protocol</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>schema-model</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>object-store</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
