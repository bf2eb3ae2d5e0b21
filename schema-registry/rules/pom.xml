<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>schema-registry</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>schema-rules</artifactId>
  <description>The rules for registering, looking up and deleting schemas.</description>

  <dependencies>
    <dependency><groupId>io.taffrail</groupId><artifactId>schema-formats</artifactId></dependency>
  </dependencies>
</project>
