<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.taffrail</groupId>
  <artifactId>taffrail</artifactId>
  <version>0.6.0</version>
  <packaging>pom</packaging>
  <name>Taffrail</name>
  <description>A distributed commit log that anyone can POST to.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
    </license>
  </licenses>

  <modules>
    <module>common/kernel</module>
    <module>common/protocol</module>
    <module>common/metrics</module>
    <module>common/service</module>
    <module>common/operations</module>
    <module>common/sql</module>
    <module>common/object-store</module>
    <module>controller-service</module>
    <module>broker-service</module>
    <module>schema-registry</module>
    <module>gateway-service</module>
    <module>web-ui</module>
    <module>standalone</module>
    <module>backup-mirror</module>
    <module>cli</module>
    <module>connect-plugin</module>
    <module>testing/system-tests</module>
    <module>testing/simulation</module>
    <module>testing/faults</module>
    <module>bench</module>
    <module>deploy</module>
    <module>tools</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <spring-boot.version>4.2.1</spring-boot.version>
    <springdoc.version>3.4.0</springdoc.version>
    <kafka.version>4.4.0</kafka.version>
    <postgresql.version>42.7.15</postgresql.version>
    <!-- The newest version of which all modules can be resolved. -->
    <ratis.version>3.3.0</ratis.version>
    <pcollections.version>5.0.0</pcollections.version>
    <re2j.version>1.9</re2j.version>
    <commons-io.version>2.22.0</commons-io.version>
    <fastcsv.version>4.4.1</fastcsv.version>
    <httpclient5.version>5.7</httpclient5.version>
    <httpcore5.version>5.5.1</httpcore5.version>
    <standardwebhooks.version>1.3.0</standardwebhooks.version>
    <avro.version>1.12.2</avro.version>
    <!-- The newest of its parts that can be resolved. -->
    <apicurio-json.version>3.0.9</apicurio-json.version>
    <wire.version>7.2.2</wire.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <!-- 2.0.1.0 cannot serialize a plan with a table function in Java, which the checks of exactness read. -->
    <duckdb.version>1.5.6.0</duckdb.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <picocli.version>4.7.7</picocli.version>
    <progressbar.version>0.10.2</progressbar.version>
    <archunit.version>1.5.1</archunit.version>
    <jmh.version>1.37</jmh.version>
    <amqp-client.version>5.39.0</amqp-client.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <spotless.version>3.12.0</spotless.version>

    <!-- Jars that no process loads, and that the distribution omits: Boot's starters are empty, and the others have only annotations for compilers. -->
    <unshipped.artifacts>spring-boot-starter,spring-boot-starter-actuator,spring-boot-starter-data-jpa,spring-boot-starter-jackson,spring-boot-starter-jdbc,spring-boot-starter-logging,spring-boot-starter-micrometer-metrics,spring-boot-starter-tomcat,spring-boot-starter-tomcat-runtime,spring-boot-starter-web,annotations,checker-qual,error_prone_annotations,jcip-annotations,jsr305</unshipped.artifacts>

    <!-- The native libraries. Profiles select those of this machine; the launcher overrides them for TAFFRAIL_PLATFORM. -->
    <duckdb.classifier>linux_amd64</duckdb.classifier>
    <netty.os>linux</netty.os>
    <netty.arch>x86_64</netty.arch>

    <!-- Warnings never fail a build. `./test` skips their checks, except in its longest run. -->
    <errorprone.warnings>-XepDisableWarningsInGeneratedCode</errorprone.warnings>

    <skipTests>false</skipTests>
    <!-- Tagged tests that a plain build leaves out: swarms and whole-process faults have their own commands. -->
    <excluded.test.groups>swarm,system</excluded.test.groups>

    <!-- A test that hangs says where, and ends: first the test, then (were it deaf to that) its process. -->
    <test.limit>15 m</test.limit>
    <!-- Processes that a module's test classes are shared out to: two, where its tests mostly wait. -->
    <test.forks>1</test.forks>
    <!-- Most test processes are too short for the optimizing compiler to pay off. -->
    <test.compiler>-XX:TieredStopAtLevel=1</test.compiler>
    <test.process.limit.seconds>3000</test.process.limit.seconds>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.taffrail</groupId><artifactId>kernel</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>metrics</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>service</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>operations</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>sql</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>controller-service</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>broker-service</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-cluster-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-coordinator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-producer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-consumer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-http-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-records-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-admin-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-registry-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-monitoring</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-dashboard</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-app</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>gateway-coordinator</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>schema-model</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>schema-formats</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>schema-rules</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>web-ui</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>standalone</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>object-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>backup-mirror</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>bench</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>faults</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.taffrail</groupId><artifactId>connect-plugin</artifactId><version>${project.version}</version></dependency>

      <!-- Pinned ahead of Boot's bill of materials: the wire codec decides what we can speak. -->
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <!-- Those that kafka-clients brings; named because the nodes also call them directly. -->
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>1.17.1</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>1.6.0-3</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.13</version></dependency>
      <!-- Newer than Boot's. Only an entry here overrides an imported bill of materials. -->
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <!-- The gateway has its own WebSocket framing. -->
      <dependency>
        <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-tomcat</artifactId><version>${spring-boot.version}</version>
        <exclusions><exclusion><groupId>org.apache.tomcat.embed</groupId><artifactId>tomcat-embed-websocket</artifactId></exclusion></exclusions>
      </dependency>
      <!-- Sends webhooks. Unlike the JDK's client, it connects only to addresses that our resolver has checked. -->
      <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><version>${httpclient5.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>${httpcore5.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5-h2</artifactId><version>${httpcore5.version}</version></dependency>
      <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId><version>${standardwebhooks.version}</version><scope>test</scope></dependency>
      <!-- What kafka-clients checks signed tokens with (OAUTHBEARER), and does not bring. -->
      <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><version>0.9.7</version></dependency>
      <!-- For the generated schemas of the records in __consumer_offsets and __transaction_state, and for the topologies and task assignment of streams groups. -->
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-transaction-coordinator</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator-api</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-coordinator-common</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-storage</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-storage-api</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-runtime</artifactId><version>${kafka.version}</version></dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${kafka.version}</version>
        <exclusions>
          <!-- 70 MB, and stores in memory do without it. -->
          <exclusion><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-api</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-json</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-transforms</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-raft</artifactId><version>${kafka.version}</version></dependency>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency><groupId>org.springdoc</groupId><artifactId>springdoc-openapi-starter-webmvc-ui</artifactId><version>${springdoc.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><version>${pcollections.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version></dependency>
      <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId><version>${fastcsv.version}</version></dependency>
      <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>${avro.version}</version></dependency>
      <dependency><groupId>io.apicurio</groupId><artifactId>apicurio-registry-schema-util-json</artifactId><version>${apicurio-json.version}</version></dependency>
      <dependency><groupId>com.github.erosb</groupId><artifactId>everit-json-schema</artifactId><version>1.14.8</version></dependency>
      <dependency><groupId>com.squareup.wire</groupId><artifactId>wire-schema-jvm</artifactId><version>${wire.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><version>${duckdb.version}</version><classifier>${duckdb.classifier}</classifier></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>me.tongfei</groupId><artifactId>progressbar</artifactId><version>${progressbar.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>com.rabbitmq</groupId><artifactId>amqp-client</artifactId><version>${amqp-client.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId><version>${spring-boot.version}</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>3.10</version></requireMavenVersion>
                <requireJavaVersion><version>${maven.compiler.release}</version></requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
            <arg>-Xplugin:ErrorProne ${errorprone.warnings} -XepExcludedPaths:.*/generated-.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -Xep:MissingSummary:OFF -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:UnusedVariable:WARN</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
            <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
        <executions>
          <!-- Tests may pass null on purpose; the rules of nullness are for what ships. -->
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compilerArgs combine.self="override">
                <arg>-XDcompilePolicy=simple</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <!-- Not as a property: one that is nothing but this name comes out empty. -->
          <argLine>-Dtest.fork=${surefire.forkNumber} -XX:+EnableDynamicAgentLoading -Xmx1g -XX:MetaspaceSize=256m -XX:+UseSerialGC -XX:ReservedCodeCacheSize=240m --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow ${test.compiler}</argLine>
          <!-- The rules name packages, so the classes of libraries need not be read. -->
          <systemPropertyVariables><archunit.resolveMissingDependenciesFromClassPath>false</archunit.resolveMissingDependenciesFromClassPath></systemPropertyVariables>
          <trimStackTrace>false</trimStackTrace>
          <excludedGroups>${excluded.test.groups}</excludedGroups>
          <forkCount>${test.forks}</forkCount>
          <forkedProcessTimeoutInSeconds>${test.process.limit.seconds}</forkedProcessTimeoutInSeconds>
          <properties>
            <configurationParameters>
              junit.jupiter.execution.timeout.testable.method.default = ${test.limit}
              junit.jupiter.execution.timeout.lifecycle.method.default = ${test.limit}
              junit.jupiter.execution.timeout.threaddump.enabled = true
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>${spotless.version}</version>
        <configuration>
          <java>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
              <style>AOSP</style>
            </googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>arm64</id>
      <activation><os><arch>aarch64</arch></os></activation>
      <properties><duckdb.classifier>linux_arm64</duckdb.classifier><netty.arch>aarch_64</netty.arch></properties>
    </profile>
    <profile>
      <id>musl</id>
      <activation><os><arch>amd64</arch></os><file><exists>/etc/alpine-release</exists></file></activation>
      <properties><duckdb.classifier>linux_amd64_musl</duckdb.classifier></properties>
    </profile>
    <profile>
      <id>macos</id>
      <activation><os><family>mac</family></os></activation>
      <!-- DuckDB's jar without a classifier has the library for macOS. -->
      <properties><duckdb.classifier/><netty.os>osx</netty.os></properties>
    </profile>
    <profile>
      <!-- A stage of `./test` marks the modules whose tests it runs. Maven also needs their dependencies in the reactor. -->
      <id>not-selected</id>
      <activation>
        <property><name>test.stage</name></property>
        <file><missing>${basedir}/target/stages/${test.stage}</missing></file>
      </activation>
      <properties><skipTests>true</skipTests></properties>
    </profile>
    <profile>
      <!-- `-Pquick`: compile without the checkers, for the inner loop. -->
      <id>quick</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.self="override"/>
              <annotationProcessorPaths combine.self="override"/>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- ./test runs several reactors on one build. If one compiled the tests again, it would delete the classes that another is running. -->
      <id>built</id>
      <activation><property><name>maven.main.skip</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration><skip>true</skip></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
