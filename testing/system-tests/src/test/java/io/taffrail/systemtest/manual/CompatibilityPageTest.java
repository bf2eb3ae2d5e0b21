package io.taffrail.systemtest.manual;

import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class CompatibilityPageTest {

    private static final String API_VERSIONS = "org.apache.kafka.tools.BrokerApiVersionsCommand";

    /** An API that Kafka's tool knows: its name, its key, and its versions if it is supported. */
    private static final Pattern API =
            Pattern.compile("(\\w+)\\((\\d{1,3})\\): (?:UNSUPPORTED|(\\d+(?: to \\d+)?))");

    @Test
    void thePageListsTheVersionsThatANodeAdvertises() throws IOException {
        String brokers = Node.shared().bootstrapServers();
        String versions = Program.kafkaTool(API_VERSIONS, "--bootstrap-server", brokers).output();

        var table = new StringBuilder("| Key | API | Versions |\n|---:|---|---|\n");
        API.matcher(versions)
                .results()
                .forEach(api ->
                        table.append(
                                "| %s | %s | %s |\n"
                                        .formatted(
                                                api.group(2),
                                                api.group(1),
                                                Objects.toString(api.group(3), "Not supported"))));

        Manual.assertTables("reference/kafka-compatibility.md", Map.of("apis", table.toString()));
    }
}
