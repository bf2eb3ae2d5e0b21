<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>taffrail</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>schema-registry</artifactId>
  <packaging>pom</packaging>
  <description>Schemas of records: their model, their formats and the rules of the registry.</description>

  <modules>
    <module>model</module>
    <module>formats</module>
    <module>rules</module>
  </modules>
</project>
