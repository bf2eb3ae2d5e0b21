package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;
import java.util.List;

/** Topics and partitions in the shapes of the REST proxies' version 2. */
final class ProxyTopics {

    private final TopicDirectory topics;
    private final PartitionReader reader;

    ProxyTopics(TopicDirectory topics, PartitionReader reader) {
        this.topics = topics;
        this.reader = reader;
    }

    void list(HttpCall call) throws IOException {
        Access access = call.caller().now();
        var out = new JsonBytes(256);
        out.raw((byte) '[');
        boolean isFirst = true;
        for (TopicImage topic : ReadEndpoint.orProblem(topics.known()).topics()) {
            if (!access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, topic.name())) {
                continue;
            }
            if (!isFirst) {
                out.raw((byte) ',');
            }
            isFirst = false;
            out.string(topic.name());
        }
        out.raw((byte) ']');
        call.proxyJson(out.toByteArray());
    }

    void describe(HttpCall call, String name) throws IOException {
        TopicImage topic = find(call, name);
        var out = new JsonBytes(512);
        out.ascii("{\"name\":").string(name).ascii(",\"configs\":{");
        EffectiveConfigs configs = topics.configs();
        boolean isFirst = true;
        boolean areShown =
                call.caller().now().allows(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, name);
        for (var key : areShown ? TopicConfigs.all().keys() : List.<ConfigKey>of()) {
            if (!isFirst) {
                out.raw((byte) ',');
            }
            isFirst = false;
            out.string(key.name()).raw((byte) ':');
            out.string(configs.topicValue(name, key).value());
        }
        out.ascii("},\"partitions\":");
        appendPartitions(out, topic);
        out.raw((byte) '}');
        call.proxyJson(out.toByteArray());
    }

    void partitions(HttpCall call, String name) throws IOException {
        TopicImage topic = find(call, name);
        var out = new JsonBytes(512);
        appendPartitions(out, topic);
        call.proxyJson(out.toByteArray());
    }

    void partition(HttpCall call, String name, int number) throws IOException {
        var out = new JsonBytes(256);
        append(out, require(call, name, number));
        call.proxyJson(out.toByteArray());
    }

    void offsets(HttpCall call, String name, int number) throws IOException {
        require(call, name, number);
        var key = new TopicPartition(name, number);
        Isolation isolation = SubscribeQuery.isolation(call);
        var earliest = reader.offset(key, PartitionReader.EARLIEST, isolation);
        var latest = reader.offset(key, PartitionReader.LATEST, isolation);
        var out = new JsonBytes(96);
        out.ascii("{\"beginning_offset\":").number(ReadEndpoint.orProblem(earliest.join()));
        out.ascii(",\"end_offset\":").number(ReadEndpoint.orProblem(latest.join()));
        out.raw((byte) '}');
        call.proxyJson(out.toByteArray());
    }

    private TopicImage find(HttpCall call, String name) {
        return ReadEndpoint.orProblem(topics.find(name, call.caller()));
    }

    private PartitionImage require(HttpCall call, String name, int number) {
        TopicImage topic = find(call, name);
        PartitionImage partition = topic.partition(number);
        if (partition == null) {
            throw new ProblemException(unknownPartition(topic, number));
        }
        return partition;
    }

    static Problem unknownPartition(TopicImage topic, int number) {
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

    private static void appendPartitions(JsonBytes out, TopicImage topic) {
        out.raw((byte) '[');
        for (PartitionImage partition : topic.partitions()) {
            if (partition.partition() > 0) {
                out.raw((byte) ',');
            }
            append(out, partition);
        }
        out.raw((byte) ']');
    }

    private static void append(JsonBytes out, PartitionImage partition) {
        out.ascii("{\"partition\":").number(partition.partition());
        out.ascii(",\"leader\":").number(partition.leader()).ascii(",\"replicas\":[");
        boolean isFirst = true;
        for (int replica : partition.replicas()) {
            if (!isFirst) {
                out.raw((byte) ',');
            }
            isFirst = false;
            out.ascii("{\"broker\":").number(replica);
            out.ascii(",\"leader\":").ascii(replica == partition.leader() ? "true" : "false");
            out.ascii(",\"in_sync\":");
            out.ascii(partition.isr().contains(replica) ? "true" : "false").raw((byte) '}');
        }
        out.ascii("]}");
    }
}
