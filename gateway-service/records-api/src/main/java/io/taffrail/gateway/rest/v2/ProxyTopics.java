package io.taffrail.gateway.rest.v2;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.rest.read.SubscribeQuery;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** Topics and partitions in the format of the REST proxy v2 API. */
public final class ProxyTopics {

    private record Topic(String name, Map<String, String> configs, List<Partition> partitions) {}

    private record Partition(int partition, int leader, List<Replica> replicas) {

        static Partition of(PartitionImage image) {
            List<Replica> replicas =
                    image.replicas().stream()
                            .map(id ->
                                    new Replica(id, id == image.leader(), image.isr().contains(id)))
                            .toList();
            return new Partition(image.partition(), image.leader(), replicas);
        }
    }

    private record Replica(int broker, boolean leader, @JsonProperty("in_sync") boolean inSync) {}

    private record Offsets(
            @JsonProperty("beginning_offset") long start, @JsonProperty("end_offset") long end) {}

    private final TopicDirectory topics;
    private final PartitionReader reader;

    public ProxyTopics(TopicDirectory topics, PartitionReader reader) {
        this.topics = topics;
        this.reader = reader;
    }

    public void list(HttpCall call) throws IOException {
        Access access = call.caller().now();
        send(
                call,
                orProblem(topics.known()).topics().stream()
                        .map(TopicImage::name)
                        .filter(name -> access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, name))
                        .toList());
    }

    public void describe(HttpCall call, String name) throws IOException {
        TopicImage topic = find(call, name);
        Map<String, String> values = new LinkedHashMap<>();
        if (call.caller().now().allows(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, name)) {
            EffectiveConfigs configs = topics.configs();
            for (ConfigKey key : TopicConfigs.all().keys()) {
                values.put(key.name(), configs.topicValue(name, key).value());
            }
        }
        send(
                call,
                new Topic(name, values, topic.partitions().stream().map(Partition::of).toList()));
    }

    public void partitions(HttpCall call, String name) throws IOException {
        send(call, find(call, name).partitions().stream().map(Partition::of).toList());
    }

    public void partition(HttpCall call, String name, int number) throws IOException {
        send(call, Partition.of(require(call, name, number)));
    }

    public void offsets(HttpCall call, String name, int number) throws IOException {
        require(call, name, number);
        var key = new TopicPartition(name, number);
        Isolation isolation = SubscribeQuery.isolation(call);
        var earliest = reader.offset(key, PartitionReader.EARLIEST, isolation);
        var latest = reader.offset(key, PartitionReader.LATEST, isolation);
        send(call, new Offsets(orProblem(earliest.join()), orProblem(latest.join())));
    }

    private TopicImage find(HttpCall call, String name) {
        return orProblem(topics.find(name, call.caller()));
    }

    private PartitionImage require(HttpCall call, String name, int number) {
        TopicImage topic = find(call, name);
        PartitionImage partition = topic.partition(number);
        if (partition == null) {
            throw new ProblemException(unknownPartition(topic, number));
        }
        return partition;
    }

    public static Problem unknownPartition(TopicImage topic, int number) {
        return new Problem(
                404,
                Problem.UNKNOWN_PARTITION,
                "unknown-partition",
                "Partition not found",
                "topic "
                        + topic.name()
                        + " has no partition "
                        + number
                        + ": use a partition from 0 to "
                        + (topic.partitions().size() - 1),
                false);
    }

    private static void send(HttpCall call, Object body) throws IOException {
        call.proxyJson(JsonMapper.shared().writeValueAsBytes(body));
    }
}
