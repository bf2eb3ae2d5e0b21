<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>gateway-service</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>gateway-http-server</artifactId>
  <description>What all HTTP APIs share: request bodies, error responses, origins and the Tomcat connector.</description>

  <dependencies>
    <dependency><groupId>io.taffrail</groupId><artifactId>operations</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-core</artifactId></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId></dependency>
  </dependencies>
</project>
