package io.taffrail.gateway.search;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterHistory;
import io.taffrail.gateway.filter.KeyBytes;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.keys.Murmur2;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.gateway.schema.TopicSubjects;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.HistoryLine;
import io.taffrail.protocol.wire.HistoryQuery;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Finds the partitions to which clients send a key. The partition depends on the partition count
 * when the record was written, which is taken from the cluster history.
 */
public final class KeyPartitions {

    private static final String KINDS = "TOPIC_CREATED,PARTITIONS_ADDED,TOPIC_DELETED";
    private static final int LINES_MAX = 1_000;
    private static final long WAIT_MS = 2_000;

    private final ClusterHistory history;
    private final KnownSchemas schemas;

    /**
     * @param schemas the schemas that keys may use
     */
    public KeyPartitions(ClusterHistory history, KnownSchemas schemas) {
        this.schemas = schemas;
        this.history = history;
    }

    /** The partitions that may contain the key; all of them if the topic's history is unknown. */
    public SortedSet<Integer> of(TopicImage topic, String key) {
        // Each schema version gives a key different bytes, and possibly a different partition.
        boolean isSure = topic.partitions().size() == 1 || !mayHaveSchema(topic);
        Set<Integer> counts = isSure ? counts(topic) : null;
        if (counts != null) {
            var partitions = new TreeSet<Integer>();
            KeyBytes.of(key).forEach(bytes -> partitions.addAll(ofCounts(bytes, counts)));
            return partitions;
        }
        var all = new TreeSet<Integer>();
        topic.partitions().forEach(partition -> all.add(partition.partition()));
        return all;
    }

    /**
     * Murmur2, as used by Kafka's Java client and this gateway, and CRC-32, which is librdkafka's
     * default.
     */
    static SortedSet<Integer> ofCounts(byte[] key, Collection<Integer> counts) {
        var crc = new CRC32();
        crc.update(key);
        var partitions = new TreeSet<Integer>();
        for (int count : counts) {
            partitions.add(Murmur2.partition(key, count));
            partitions.add((int) (crc.getValue() % count));
        }
        return partitions;
    }

    private boolean mayHaveSchema(TopicImage topic) {
        return !(schemas.latest(TopicSubjects.of(topic.name()).key())
                        instanceof CallResult.Success<Optional<KnownSchema>>(var schema)
                && schema.isEmpty());
    }

    private @Nullable Set<Integer> counts(TopicImage topic) {
        if (topic.partitions().size() == 1) {
            return Set.of(1);
        }
        var query =
                new HistoryQuery(
                        Long.MAX_VALUE, -1, LINES_MAX, KINDS, topic.name(), 0, Long.MAX_VALUE);
        CallResult<List<HistoryLine>> response =
                history.lines(query)
                        .completeOnTimeout(CallResult.of(List.of()), WAIT_MS, TimeUnit.MILLISECONDS)
                        .join();
        return response instanceof CallResult.Success<List<HistoryLine>>(List<HistoryLine> lines)
                ? counts(topic, lines)
                : null;
    }

    /**
     * The partition counts that the topic has had since its creation, or null if the history is
     * incomplete.
     *
     * @param lines newest first; includes topics whose names contain this topic's name
     */
    static @Nullable Set<Integer> counts(TopicImage topic, List<HistoryLine> lines) {
        String count = Integer.toString(topic.partitions().size());
        Set<Integer> counts = new HashSet<>();
        for (HistoryLine line : lines) {
            if (!line.resourceName().equals(topic.name())) {
                continue;
            }
            if (count == null || !count.equals(field(line.afterJson(), "partitions"))) {
                return null;
            }
            counts.add(Integer.valueOf(count));
            if (line.kind().equals("TOPIC_CREATED")) {
                boolean isSame = topic.id().toString().equals(field(line.afterJson(), "topicId"));
                return isSame ? counts : null;
            }
            count = field(line.beforeJson(), "partitions");
        }
        return null;
    }

    private static @Nullable String field(@Nullable String json, String name) {
        byte[] bytes = json == null ? new byte[0] : json.getBytes(StandardCharsets.UTF_8);
        if (JsonObject.isObject(bytes, 0, bytes.length)) {
            var fields = new JsonObject(bytes, 0, bytes.length);
            while (fields.next()) {
                if (fields.name().equals(name)) {
                    return fields.text();
                }
            }
        }
        return null;
    }
}
