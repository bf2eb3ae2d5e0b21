<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>schema-registry</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>schema-formats</artifactId>
  <description>Avro, JSON Schema and Protobuf: parse schemas, compare them, and turn records into JSON and back.</description>

  <dependencies>
    <dependency><groupId>io.taffrail</groupId><artifactId>schema-model</artifactId></dependency>
    <dependency>
      <groupId>org.apache.avro</groupId><artifactId>avro</artifactId>
      <exclusions>
        <!-- Only Avro's data files are compressed. -->
        <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId>
      <exclusions>
        <!-- Schemas are JSON here. -->
        <exclusion><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.apicurio</groupId><artifactId>apicurio-registry-schema-util-json</artifactId>
      <exclusions>
        <!-- Only its comparison of loaded schemas is used, which needs everit alone. The rest loads and validates: Vert.x, Netty, Kotlin, an older Jackson. -->
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.github.erosb</groupId><artifactId>everit-json-schema</artifactId>
      <exclusions>
        <!-- For formats such as "email", which are left out before schemas are compared. -->
        <exclusion><groupId>commons-validator</groupId><artifactId>commons-validator</artifactId></exclusion>
        <exclusion><groupId>com.damnhandy</groupId><artifactId>handy-uri-templates</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <dependency>
      <groupId>com.squareup.wire</groupId><artifactId>wire-schema-jvm</artifactId>
      <exclusions>
        <!-- Only its parser is used; these write Java and Kotlin. -->
        <exclusion><groupId>com.palantir.javapoet</groupId><artifactId>javapoet</artifactId></exclusion>
        <exclusion><groupId>com.squareup</groupId><artifactId>kotlinpoet-jvm</artifactId></exclusion>
        <exclusion><groupId>com.google.guava</groupId><artifactId>guava</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId></dependency>
  </dependencies>
</project>
