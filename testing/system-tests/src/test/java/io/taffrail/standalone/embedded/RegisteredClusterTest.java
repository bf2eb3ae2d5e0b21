package io.taffrail.standalone.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("system")
class RegisteredClusterTest {

    @RegisterExtension
    static final TaffrailExtension TAFFRAIL =
            new TaffrailExtension()
                    .withTopics("orders", "payments")
                    .withPartitions(4)
                    .withBrokerProperty("auto.create.topics.enable", "false");

    @Nested
    class WithinTheClass {

        @Test
        void theParameterIsTheRegisteredCluster(EmbeddedCluster taffrail) {
            assertThat(taffrail).isSameAs(TAFFRAIL.cluster());
        }
    }

    @Test
    void itHasTheRequestedTopicsAndPartitions() throws Exception {
        assertThat(get(TAFFRAIL.cluster(), "/topics")).contains("\"orders\"", "\"payments\"");
        assertThat(get(TAFFRAIL.cluster(), "/topics/payments/partitions"))
                .contains("\"partition\":3")
                .doesNotContain("\"partition\":4");
    }

    @Test
    void anExistingTopicIsNotCreatedAgain() {
        TAFFRAIL.cluster().createTopic("later", 1);

        assertThatThrownBy(() -> TAFFRAIL.cluster().createTopic("later", 1))
                .hasMessageContaining("topic later could not be created")
                .hasMessageContaining("exists");
    }

    @Test
    void aSecondClusterRunsConcurrentlyAndLeavesNothingBehind() throws Exception {
        String property = "spring.kafka.bootstrap-servers";
        String before = System.getProperty(property);
        EmbeddedCluster other = EmbeddedCluster.start(EmbeddedOptions.defaults());
        try {
            assertThat(System.getProperty(property)).isEqualTo(other.bootstrapServers());
            assertThat(other.bootstrapServers())
                    .isNotEqualTo(TAFFRAIL.cluster().bootstrapServers());
            assertThat(get(other, "/topics")).doesNotContain("orders");
            assertThat(other.dataDirectory())
                    .isNotEmptyDirectory()
                    .isNotEqualTo(TAFFRAIL.cluster().dataDirectory());
        } finally {
            other.close();
        }
        assertThat(System.getProperty(property)).isEqualTo(before);
        assertThat(other.dataDirectory()).doesNotExist();
        assertThatThrownBy(() -> get(other, "/topics")).isInstanceOf(IOException.class);
    }

    @Test
    void itChangesNothingInTheTestProcess() throws Exception {
        Properties properties = (Properties) System.getProperties().clone();
        Set<String> threads = threads();

        EmbeddedCluster.start(EmbeddedOptions.defaults().withTopics("orders")).close();

        assertThat(System.getProperties()).isEqualTo(properties);
        assertThat(threads()).isSubsetOf(threads);
    }

    /** Excludes the short-lived threads of the JDK's own pools. */
    private static Set<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> !name.startsWith("process reaper"))
                .filter(name -> !name.startsWith("ForkJoinPool"))
                .collect(Collectors.toSet());
    }

    @Test
    void aPortInUseIsReported() {
        int taken = URI.create(TAFFRAIL.cluster().httpUrl()).getPort();

        assertThatThrownBy(() -> EmbeddedCluster.start(atPort(taken)))
                .hasMessage(
                        "port %d is in use: stop the process that uses it, or choose another with httpPort"
                                .formatted(taken));
    }

    private static EmbeddedOptions atPort(int http) {
        return new EmbeddedOptions(List.of(), 1, Map.of(), "", "", 0, http, "", Map.of());
    }

    private static String get(EmbeddedCluster cluster, String path) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create(cluster.httpUrl() + path)).build();
            return http.send(request, BodyHandlers.ofString()).body();
        }
    }
}
