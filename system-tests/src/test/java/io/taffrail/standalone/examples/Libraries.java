package io.taffrail.standalone.examples;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The libraries of the examples, out of those that the tests have anyway. */
final class Libraries {

    /** What kafka-streams brings. */
    static final String OF_STREAMS =
            jars("kafka-streams-", "kafka-clients-", "slf4j-api-", "jackson-");

    /**
     * What the starters for web applications and for Kafka bring. Spring Boot configures all that
     * it finds, so the rest of the tests' libraries stays out.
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
                    // The only one that the tests must not have: a node would be configured with
                    // it.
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
