package io.taffrail.protocol.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.access.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** APIs that address topics by name. Each topic is authorized separately. */
class TopicAccessRulesTest {

    private static final int ROUNDS = 50;

    record Row(int version, Operation needed, Function<List<String>, ApiMessage> request) {

        @Override
        public String toString() {
            return request.apply(List.of()).getClass().getSimpleName() + " v" + version;
        }
    }

    static Stream<Row> rows() {
        return Stream.of(
                new Row(12, Operation.WRITE, Requests::produce),
                new Row(8, Operation.DESCRIBE, Requests::listOffsets),
                new Row(4, Operation.DESCRIBE, Requests::offsetForLeaderEpoch),
                new Row(2, Operation.DELETE, Requests::deleteRecords),
                new Row(0, Operation.READ, Requests::describeProducers),
                new Row(12, Operation.DESCRIBE, Requests::metadata),
                new Row(0, Operation.DESCRIBE, Requests::describeTopicPartitions),
                new Row(7, Operation.CREATE, Requests::createTopics),
                new Row(3, Operation.ALTER, Requests::createPartitions),
                new Row(6, Operation.DELETE, Requests::deleteTopics),
                new Row(5, Operation.DELETE, Requests::deleteTopicsByName),
                new Row(4, Operation.DESCRIBE_CONFIGS, Requests::describeConfigs),
                new Row(2, Operation.ALTER_CONFIGS, Requests::alterConfigs),
                new Row(1, Operation.ALTER_CONFIGS, Requests::alterConfigsIncrementally));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void authorizedTopicsArePassedOnAndTheRestAreRejectedByName(Row row) {
        var random = new Random(25);
        for (int round = 0; round < ROUNDS; round++) {
            var topics = new ArrayList<String>();
            var allowed = new ArrayList<String>();
            int count = 1 + random.nextInt(6);
            for (int i = 0; i < count; i++) {
                topics.add("topic-" + i);
                if (random.nextBoolean()) {
                    allowed.add("topic-" + i);
                }
            }
            String[] permissions =
                    allowed.stream()
                            .map(topic -> row.needed() + " TOPIC " + topic)
                            .toArray(String[]::new);

            Responses responses =
                    Responses.to(
                            row.request().apply(topics),
                            row.version(),
                            Permissions.of(permissions));

            int rejected = topics.size() - allowed.size();
            assertThat(responses.errors().getOrDefault(Errors.TOPIC_AUTHORIZATION_FAILED, 0))
                    .as("%s of %s", allowed, topics)
                    .isEqualTo(rejected);
            if (!allowed.isEmpty()) {
                assertThat(responses.requested()).isEqualTo(row.request().apply(allowed));
            }
        }
    }
}
