package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Futures;
import io.taffrail.cli.command.MissingTopic;
import io.taffrail.cli.command.Permissions;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * The limits of the topic that {@code produce} writes to. A dry run and a real run check each
 * record against them, so that the first invalid record stops the command before later ones are
 * sent.
 *
 * @param exists false if the first record creates the topic
 * @param partitionCount 0 if the first record creates the topic and the count is unknown
 * @param batchBytesMax the topic's max.message.bytes, or the default if the user may not read it
 * @param retentionMs the age at which a record's own timestamp expires it; -1 if never, or unknown
 */
record ProduceTarget(
        String topic,
        boolean exists,
        int partitionCount,
        int batchBytesMax,
        boolean isCompacted,
        long retentionMs) {

    static final int DEFAULT_BATCH_BYTES_MAX = 1_048_588;

    /** A younger record was only delayed on its way, however short the retention is. */
    private static final long LATE_MS_MIN = 60_000;

    private static final int BATCH_HEADER_BYTES = 61;

    /** The attributes, and the deltas of offset and timestamp in a batch's first record. */
    private static final int RECORD_HEADER_BYTES = 3;

    static ProduceTarget of(Admin admin, String topic, boolean isDryRun) {
        TopicDescription described = MissingTopic.find(admin, topic).orElse(null);
        if (described == null) {
            Map<String, String> broker = AdminView.brokerSettings(admin);
            if ("false".equals(broker.get("auto.create.topics.enable"))) {
                throw MissingTopic.failure(topic);
            }
            var wanted = new NewTopic(topic, Optional.empty(), Optional.empty());
            CreateTopicsResult validated =
                    admin.createTopics(
                            List.of(wanted), new CreateTopicsOptions().validateOnly(true));
            if (isDryRun) {
                Futures.get(validated.all());
                System.err.println("would create topic " + topic);
            }
            return new ProduceTarget(
                    topic,
                    false,
                    partitionCount(validated, topic),
                    bytes(broker.get("message.max.bytes")),
                    false,
                    retentionMs(settings(validated, topic)));
        }
        Permissions.require(described, AclOperation.WRITE);
        Map<String, String> settings = AdminView.topicSettings(admin, topic);
        return new ProduceTarget(
                topic,
                true,
                described.partitions().size(),
                bytes(settings.get("max.message.bytes")),
                settings.getOrDefault("cleanup.policy", "").contains("compact"),
                retentionMs(settings));
    }

    private static Map<String, String> settings(CreateTopicsResult validated, String topic) {
        Map<String, String> settings = new HashMap<>();
        try {
            Futures.get(validated.config(topic))
                    .entries()
                    .forEach(each -> settings.put(each.name(), each.value()));
        } catch (KafkaException unknown) {
            return Map.of();
        }
        return settings;
    }

    private static long retentionMs(Map<String, String> settings) {
        boolean expiresByTimestamp =
                settings.getOrDefault("cleanup.policy", "").contains("delete")
                        && !"LogAppendTime".equals(settings.get("message.timestamp.type"))
                        && Long.parseLong(
                                        settings.getOrDefault(
                                                        "restore.retention.paused.until.ms", "0")
                                                .strip())
                                <= Clock.systemUTC().millis();
        return expiresByTimestamp
                ? Long.parseLong(settings.getOrDefault("retention.ms", "-1").strip())
                : -1;
    }

    private static int partitionCount(CreateTopicsResult validated, String topic) {
        try {
            return Futures.get(validated.numPartitions(topic));
        } catch (KafkaException unknown) {
            return 0;
        }
    }

    private static int bytes(@Nullable String setting) {
        return setting == null ? DEFAULT_BATCH_BYTES_MAX : Integer.parseInt(setting.strip());
    }

    /** Adds a producer's settings. Sizes and timeouts of the client configuration are kept. */
    Properties configure(Properties properties, String acks, String compression) {
        properties.put("acks", acks);
        properties.put("enable.idempotence", acks.equals("all") || acks.equals("-1"));
        properties.put("compression.type", compression);
        properties.putIfAbsent("linger.ms", 5);
        properties.putIfAbsent(
                "batch.size", Math.min(batchSizeBytes(acks, compression), batchBytesMax));
        // With more, a retry after a failover can be older than the batches that the log remembers.
        properties.putIfAbsent("max.in.flight.requests.per.connection", 1);
        // The producer compares an upper estimate of a record's size with these limits.
        long requestBytes = Math.max(batchBytesMax, DEFAULT_BATCH_BYTES_MAX) + 1_024L;
        properties.putIfAbsent("max.request.size", (int) Math.min(requestBytes, Integer.MAX_VALUE));
        properties.putIfAbsent("buffer.memory", Math.max(requestBytes, 32 << 20));
        properties.putIfAbsent("max.block.ms", 15_000);
        properties.putIfAbsent("delivery.timeout.ms", 60_000);
        return properties;
    }

    /**
     * One request is in flight, with one batch of each partition, so few partitions need large
     * batches to fill it. Only a response lets the producer split a batch that exceeds an unknown
     * limit, and a compressed batch is already several times larger for its readers.
     */
    private int batchSizeBytes(String acks, String compression) {
        boolean mayBeLarge = !acks.equals("0") && compression.equals("none");
        return Math.max(128 << 10, mayBeLarge ? (512 << 10) / Math.max(1, partitionCount) : 0);
    }

    /**
     * @param isCompressed if true, only the broker can tell whether a record exceeds a small limit
     * @param place the location in the input, for error messages
     */
    void check(
            ProducerRecord<byte[], byte[]> record, boolean isCompressed, String place, long nowMs) {
        if (record.partition() != null && partitionCount > 0) {
            checkPartition(record.partition());
        }
        if (isCompacted && record.key() == null) {
            throw new CommandFailure(
                    "%s has no key, which the compacted topic %s requires. Use -k or -K, or --key-column with --csv."
                            .formatted(place, topic));
        }
        if (record.timestamp() instanceof Long timestampMs
                && retentionMs >= 0
                && nowMs - timestampMs > Math.max(retentionMs, LATE_MS_MIN)) {
            throw new CommandFailure(
                    "%s has the timestamp %s, which is beyond the retention of topic %s (retention.ms=%d), so it could be deleted at once. First run `taffrail topic %s %3$s -c retention.ms=-1`."
                            .formatted(
                                    place,
                                    Instant.ofEpochMilli(timestampMs),
                                    topic,
                                    retentionMs,
                                    exists ? "alter" : "create"));
        }
        long sizeBytes = batchBytes(record);
        int limit = isCompressed ? Math.max(batchBytesMax, DEFAULT_BATCH_BYTES_MAX) : batchBytesMax;
        if (sizeBytes > limit) {
            throw new CommandFailure(
                    "%s is too large: its batch has %d bytes, and the limit is %d. Raise max.message.bytes of topic %s."
                            .formatted(place, sizeBytes, limit, topic));
        }
    }

    private void checkPartition(int partition) {
        if (partition >= partitionCount) {
            throw new CommandFailure(
                    "Topic %s has no partition %d. Use a partition from 0 to %d."
                            .formatted(topic, partition, partitionCount - 1));
        }
    }

    /** The size of an uncompressed batch with only this record. */
    private static long batchBytes(ProducerRecord<byte[], byte[]> record) {
        Header[] headers = record.headers().toArray();
        long body =
                RECORD_HEADER_BYTES
                        + fieldBytes(record.key())
                        + fieldBytes(record.value())
                        + varintBytes(headers.length);
        for (Header header : headers) {
            body +=
                    fieldBytes(header.key().getBytes(StandardCharsets.UTF_8))
                            + fieldBytes(header.value());
        }
        return BATCH_HEADER_BYTES + varintBytes(body) + body;
    }

    private static long fieldBytes(byte @Nullable [] field) {
        return field == null ? 1 : varintBytes(field.length) + field.length;
    }

    /** Seven bits per byte, plus one bit for the sign. */
    private static long varintBytes(long length) {
        return (Long.SIZE - Long.numberOfLeadingZeros(length)) / 7 + 1L;
    }
}
