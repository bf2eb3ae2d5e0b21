<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.taffrail</groupId>
    <artifactId>taffrail</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>standalone</artifactId>
  <description>The three services in one process.</description>

  <dependencies>
    <!-- All are optional: the embedded jar contains them, and the class path of the tests that use it must get none. -->
    <dependency><groupId>io.taffrail</groupId><artifactId>controller-service</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.taffrail</groupId><artifactId>broker-service</artifactId><optional>true</optional></dependency>
    <dependency>
      <groupId>io.taffrail</groupId><artifactId>gateway-app</artifactId><optional>true</optional>
      <!-- Only the record classes and the task assignment of Kafka's coordinators are used. -->
      <exclusions>
        <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId></exclusion>
        <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-raft</artifactId></exclusion>
        <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId></exclusion>
        <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-storage</artifactId></exclusion>
        <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-storage-api</artifactId></exclusion>
        <exclusion><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- `up` and the embedded jar run its command `apply` in a child process. -->
    <dependency>
      <groupId>io.taffrail</groupId><artifactId>cli</artifactId><scope>runtime</scope><optional>true</optional>
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><optional>true</optional></dependency>
    <!-- Those who use the embedded jar have JUnit; a running system has not. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope><optional>true</optional></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <!-- What users have on their class path, with the JDK of their tests. It comes first, since the rest uses a class of it. -->
          <execution>
            <id>embedded</id>
            <phase>process-resources</phase>
            <goals><goal>compile</goal></goals>
            <configuration>
              <release>17</release>
              <includes>
                <include>io/taffrail/standalone/embedded/*.java</include>
                <include>io/taffrail/standalone/TemporaryDirectory.java</include>
              </includes>
            </configuration>
          </execution>
          <execution>
            <id>default-compile</id>
            <configuration>
              <excludes>
                <exclude>io/taffrail/standalone/embedded/*.java</exclude>
                <exclude>io/taffrail/standalone/TemporaryDirectory.java</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>runtime-class-path</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>${unshipped.artifacts}</excludeArtifactIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Next to its dependencies, so that one folder is the whole class path. -->
          <outputDirectory>${project.build.directory}/lib</outputDirectory>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>embedded</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/assembly/embedded.xml</descriptor></descriptors>
              <recompressZippedFiles>false</recompressZippedFiles>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
