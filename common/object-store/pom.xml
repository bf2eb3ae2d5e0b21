<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>taffrail</artifactId>
    <version>0.6.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>object-store</artifactId>
  <description>Objects in a directory or an S3 bucket, for backups and tiered storage.</description>

  <dependencies>
    <dependency><groupId>io.taffrail</groupId><artifactId>kernel</artifactId></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>operations</artifactId></dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${aws-sdk.version}</version>
      <exclusions><exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Exchanges a Kubernetes service account's token for credentials. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${aws-sdk.version}</version><scope>runtime</scope>
      <exclusions><exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId><version>${aws-sdk.version}</version></dependency>
  </dependencies>
</project>
