<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>taffrail</artifactId>
    <version>0.6.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>system-tests</artifactId>
  <description>Tests of whole nodes and clusters, with real clients.</description>

  <properties>
    <!-- These tests spend much of their time waiting for timeouts and heartbeats. -->
    <system.forks>3</system.forks>
    <test.forks>${system.forks}</test.forks>
    <!-- Each test has its own limit, and the fault runs take as long as the machine needs. -->
    <test.process.limit.seconds>21600</test.process.limit.seconds>
    <!-- The oldest that many projects still have: the embedded cluster is tested beside it. -->
    <older-kafka.version>3.9.1</older-kafka.version>
    <okhttp.version>5.5.1</okhttp.version>
  </properties>

  <dependencies>
    <dependency><groupId>io.taffrail</groupId><artifactId>standalone</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>controller-service</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>broker-service</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>gateway-app</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><scope>test</scope></dependency>
    <!-- Its trial of subscribers, in small. -->
    <dependency><groupId>io.taffrail</groupId><artifactId>bench</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>faults</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>connect-plugin</artifactId><scope>test</scope></dependency>
    <!-- Its commands, as they are typed. -->
    <dependency>
      <groupId>io.taffrail</groupId><artifactId>cli</artifactId><scope>test</scope>
      <exclusions>
        <!-- Silence is for the command line. -->
        <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- Home of kafka-configs. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><scope>test</scope></dependency>
    <!-- Two that keep their state in compacted topics. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-runtime</artifactId><scope>test</scope></dependency>
    <!-- One of the clients that the tests run in groups. -->
    <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId><scope>test</scope></dependency>
    <!-- For the client programs in src/test/resources/libraries. -->
    <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId><version>${okhttp.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-websocket</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.tomcat.embed</groupId><artifactId>tomcat-embed-websocket</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>older-kafka</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${skipTests}</skip>
              <artifactItems>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${older-kafka.version}</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/older-kafka</outputDirectory>
            </configuration>
          </execution>
          <!-- For an example that has Spring Boot's starter for Kafka. On the class path of the tests, it would configure their nodes too. -->
          <execution>
            <id>examples</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${skipTests}</skip>
              <artifactItems>
                <artifactItem><groupId>org.springframework.boot</groupId><artifactId>spring-boot-kafka</artifactId><version>${spring-boot.version}</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/examples</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- For the nodes that the tests start. -->
          <environmentVariables><TAFFRAIL_JAVA_OPTS>${test.compiler}</TAFFRAIL_JAVA_OPTS></environmentVariables>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>${excluded.test.groups},alone</excludedGroups>
            </configuration>
          </execution>
          <!-- These look at the clock, and another one beside them would be what they measure; or they start eight processes, beside which no other would start in time. -->
          <execution>
            <id>alone</id>
            <goals><goal>test</goal></goals>
            <configuration>
              <groups>alone</groups>
              <reportNameSuffix>alone</reportNameSuffix>
              <forkCount>1</forkCount>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
