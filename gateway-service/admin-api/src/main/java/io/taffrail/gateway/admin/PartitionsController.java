package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.Resources.Compaction;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.admin.Resources.Partition;
import io.taffrail.gateway.admin.Resources.PartitionOffsets;
import io.taffrail.gateway.admin.Resources.Replica;
import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.CompactedLogs;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.BrokerCompaction.Log;
import jakarta.servlet.http.HttpServletRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** A topic's partitions and their replicas. */
@RestController
@RequestMapping(
        path = "/v3/clusters/{cluster}/topics/{topic}/partitions",
        produces = "application/json")
@Tag(name = "partitions and replicas (v3)")
public final class PartitionsController {

    private final Cluster cluster;
    private final PartitionReader reader;

    public PartitionsController(Cluster cluster, PartitionReader reader) {
        this.cluster = cluster;
        this.reader = reader;
    }

    @GetMapping
    Listing<Partition> list(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name) {
        TopicImage topic = cluster.topic(clusterId, name);
        var addresses = Addresses.of(request, clusterId);
        Map<Integer, Log> compacted = compacted(topic);
        Map<Integer, Resources.Tiers> tiers = tiers(topic);
        return new Listing<>(
                "KafkaPartitionList",
                addresses.list("topics", name, "partitions"),
                topic.partitions().stream()
                        .map(partition ->
                                resource(partition, name, clusterId, addresses, compacted, tiers))
                        .toList());
    }

    @GetMapping("/{partition}")
    Partition get(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @PathVariable("partition") int number) {
        PartitionImage partition = cluster.partition(clusterId, name, number);
        TopicImage topic = cluster.topic(clusterId, name);
        return resource(
                partition,
                name,
                clusterId,
                Addresses.of(request, clusterId),
                compacted(topic),
                tiers(topic));
    }

    private Map<Integer, Resources.Tiers> tiers(TopicImage topic) {
        MetadataImage image = cluster.image();
        if (!TierConfigs.isTiered(image, topic.name())) {
            return Map.of();
        }
        Map<Integer, CompletableFuture<CallResult<BrokerProbe.Storage>>> leaders = new HashMap<>();
        topic.partitions()
                .forEach(
                        each -> leaders.computeIfAbsent(each.leader(), cluster.brokers()::storage));
        Map<Integer, Resources.Tiers> tiers = new HashMap<>();
        for (PartitionImage each : topic.partitions()) {
            TierImage tier = image.tier(topic.id(), each.partition());
            Long localBytes =
                    Objects.requireNonNull(leaders.get(each.leader())).join()
                                    instanceof CallResult.Success<BrokerProbe.Storage>(var storage)
                            ? storage.logBytes()
                                    .getOrDefault(
                                            new TopicPartition(topic.name(), each.partition()), 0L)
                            : null;
            tiers.put(
                    each.partition(),
                    new Resources.Tiers(
                            localBytes,
                            tier.sizeBytes(),
                            tier.isEmpty() ? null : tier.endOffset()));
        }
        return tiers;
    }

    private Map<Integer, Log> compacted(TopicImage topic) {
        return CompactedLogs.of(cluster.brokers(), topic, cluster.configs()).join();
    }

    @GetMapping("/{partition}/replicas")
    Listing<Replica> replicas(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @PathVariable("partition") int number) {
        PartitionImage partition = cluster.partition(clusterId, name, number);
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                "KafkaReplicaList",
                addresses.list("topics", name, "partitions", number, "replicas"),
                partition.replicas().stream()
                        .map(broker -> replica(partition, broker, name, clusterId, addresses))
                        .toList());
    }

    @GetMapping("/{partition}/replicas/{broker}")
    Replica replica(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @PathVariable("partition") int number,
            @PathVariable("broker") int broker) {
        PartitionImage partition = cluster.partition(clusterId, name, number);
        if (!partition.hasReplica(broker)) {
            throw Cluster.notFound(
                    404,
                    "Broker "
                            + broker
                            + " has no replica of "
                            + name
                            + "-"
                            + number
                            + ". The replicas are on brokers "
                            + partition.replicas()
                            + ".");
        }
        return replica(partition, broker, name, clusterId, Addresses.of(request, clusterId));
    }

    /**
     * Returns the partition's start and end offsets; {@code offset_type} can select one of them.
     * The end is the last stable offset, unless {@code isolation} specifies otherwise.
     */
    @GetMapping("/{partition}/offset")
    PartitionOffsets offset(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @PathVariable("partition") int number,
            @RequestParam(name = "offset_type", defaultValue = "") String type,
            @RequestParam(name = "isolation", defaultValue = "committed") String isolation) {
        cluster.partition(clusterId, name, number);
        Isolation known = Isolation.parse(isolation);
        if (known == null) {
            throw Cluster.invalid(
                    "Unknown isolation '" + isolation + "'. Use " + Isolation.NAMES + ".");
        }
        if (!type.matches("(?i)|earliest|latest|earliest_and_latest")) {
            throw Cluster.invalid(
                    "Unknown offset_type '"
                            + type
                            + "'. Use earliest, latest or earliest_and_latest.");
        }
        var key = new TopicPartition(name, number);
        boolean isEarliest = !type.equalsIgnoreCase("latest");
        boolean isLatest = !type.equalsIgnoreCase("earliest");
        return new PartitionOffsets(
                "KafkaPartition",
                Addresses.of(request, clusterId).partition(name, number),
                clusterId,
                name,
                number,
                isEarliest
                        ? cluster.await(reader.offset(key, PartitionReader.EARLIEST, known))
                        : null,
                isLatest ? cluster.await(reader.offset(key, PartitionReader.LATEST, known)) : null);
    }

    private static Partition resource(
            PartitionImage partition,
            String topic,
            String clusterId,
            Addresses addresses,
            Map<Integer, Log> compacted,
            Map<Integer, Resources.Tiers> tiers) {
        int number = partition.partition();
        return new Partition(
                "KafkaPartition",
                addresses.partition(topic, number),
                clusterId,
                topic,
                number,
                partition.hasLeader()
                        ? addresses.link(
                                "topics",
                                topic,
                                "partitions",
                                number,
                                "replicas",
                                partition.leader())
                        : null,
                addresses.link("topics", topic, "partitions", number, "replicas"),
                addresses.link("topics", topic, "partitions", number, "reassignment"),
                Compaction.of(compacted.get(number)),
                tiers.get(number));
    }

    static Replica replica(
            PartitionImage partition,
            int broker,
            String topic,
            String clusterId,
            Addresses addresses) {
        return new Replica(
                "KafkaReplica",
                addresses.replica(topic, partition.partition(), broker),
                clusterId,
                topic,
                partition.partition(),
                broker,
                broker == partition.leader(),
                partition.isr().contains(broker),
                addresses.link("brokers", broker));
    }
}
