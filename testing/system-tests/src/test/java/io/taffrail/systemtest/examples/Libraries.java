package io.taffrail.systemtest.examples;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The class paths of the examples, taken from the test class path. */
final class Libraries {

    /** kafka-streams and its dependencies. */
    static final String OF_STREAMS =
            jars("kafka-streams-", "kafka-clients-", "slf4j-api-", "jackson-");

    /**
     * The dependencies of the web and Kafka starters. Spring Boot configures everything that it
     * finds, so the other test libraries are excluded.
     */
    static final String OF_SPRING =
            jars(
                            "spring-core-",
                            "spring-beans-",
                            "spring-context-",
                            "spring-aop-",
                            "spring-expression-",
                            "spring-web-",
                            "spring-webmvc-",
                            "spring-messaging-",
                            "spring-tx-",
                            "spring-kafka-",
                            "spring-boot-4",
                            "spring-boot-autoconfigure-",
                            "spring-boot-webmvc-",
                            "spring-boot-servlet-",
                            "spring-boot-tomcat-",
                            "spring-boot-web-server-",
                            "spring-boot-http-converter-",
                            "spring-boot-jackson-",
                            "spring-boot-transaction-",
                            "tomcat-embed-",
                            "jackson-",
                            "logback-",
                            "slf4j-api-",
                            "jul-to-slf4j-",
                            "micrometer-observation-",
                            "micrometer-commons-",
                            "jakarta.annotation-api-",
                            "commons-logging-",
                            "jspecify-",
                            "kafka-clients-")
                    + File.pathSeparator
                    // The only library that must not be on the test class path, because it would be
                    // auto-configured in a node.
                    + Path.of("target", "examples").toAbsolutePath()
                    + File.separator
                    + "*";

    private Libraries() {}

    private static String jars(String... names) {
        List<String> wanted = List.of(names);
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(path ->
                        wanted.stream()
                                .anyMatch(Path.of(path).getFileName().toString()::startsWith))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
