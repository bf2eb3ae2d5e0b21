package io.taffrail.gateway.rest.v2;

import static io.taffrail.gateway.rest.v2.ConsumerBody.byPartition;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupCalls.Position;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.PullBatch;
import io.taffrail.gateway.consume.PullConsumer;
import io.taffrail.gateway.consume.PullOptions.Offsets;
import io.taffrail.gateway.consume.TopicPattern;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.rest.v2.ConsumerBody.Commit;
import io.taffrail.gateway.rest.v2.ConsumerBody.Entry;
import io.taffrail.gateway.rest.v2.ConsumerBody.Partitions;
import io.taffrail.gateway.rest.v2.ConsumerBody.Seek;
import io.taffrail.gateway.rest.v2.ConsumerBody.Subscription;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.gateway.tomcat.RequestConnection;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/** Handles the requests for all paths under one consumer instance. */
final class ConsumerEndpoint {

    /** The batch number of a response. {@code ?retry=} requests that batch again. */
    static final String BATCH_HEADER = "Kafka-Batch";

    static final String MEDIA_TYPE = "application/vnd.kafka.v2+json";
    static final int TIMEOUT_MS_MAX = 60_000;
    private static final long BYTES_DEFAULT = 8L << 20;
    private static final long BYTES_MAX = 64L << 20;

    private record Committed(String topic, int partition, long consumed, long committed) {}

    private record Stored(String topic, int partition, long offset, String metadata) {}

    private final Subscriptions subscriptions;

    ConsumerEndpoint(Subscriptions subscriptions) {
        this.subscriptions = subscriptions;
    }

    void subscribe(HttpCall call, PullConsumer consumer, byte[] bytes) throws IOException {
        var body = ConsumerBody.read(call, bytes, Subscription.class);
        List<String> topics = body.topics();
        String pattern = body.pattern();
        if (topics != null && pattern != null) {
            throw new ProblemException(
                    PullProblems.state(
                            "\"topics\" and \"topic_pattern\" are mutually exclusive: specify only one"));
        }
        if (topics != null) {
            consumer.subscribe(topics.stream().distinct().toList());
        } else if (pattern != null) {
            consumer.subscribe(new TopicPattern(pattern));
        } else {
            throw ConsumerBody.unprocessable(
                    "the body has neither \"topics\" nor \"topic_pattern\"");
        }
        call.empty(204);
    }

    void subscription(HttpCall call, PullConsumer consumer) throws IOException {
        send(call, Map.of("topics", consumer.subscription()));
    }

    void assign(HttpCall call, PullConsumer consumer, byte[] bytes) throws IOException {
        Set<TopicPartition> partitions =
                ConsumerBody.read(call, bytes, Partitions.class).required();
        requireKnown(call, partitions);
        consumer.assign(partitions);
        call.empty(204);
    }

    void assignments(HttpCall call, PullConsumer consumer) throws IOException {
        send(call, Map.of("partitions", consumer.assignment()));
    }

    void records(HttpCall call, PullConsumer consumer) throws IOException, InterruptedException {
        String mediaType = AcceptedFormat.mediaType(call, consumer.options().format());
        long timeoutMs =
                cappedNumber(call, "timeout", consumer.options().timeoutMs(), TIMEOUT_MS_MAX);
        long bytesMax = cappedNumber(call, "max_bytes", BYTES_DEFAULT, BYTES_MAX);
        Long retry =
                call.query("retry") == null
                        ? null
                        : call.longNumber("retry", 1, 1, Long.MAX_VALUE - 1);
        Rejection overQuota = call.caller().overQuota(QuotaKey.CONSUMER_BYTE_RATE);
        if (overQuota != null) {
            throw new ProblemException(Problem.of(overQuota));
        }
        try (PullBatch batch =
                consumer.poll(timeoutMs, bytesMax, retry, RequestConnection::isClosed)) {
            call.caller().recordUsage(QuotaKey.CONSUMER_BYTE_RATE, batch.sizeBytes());
            var response = call.response();
            response.setStatus(200);
            response.setContentType(mediaType);
            RequestConnection.declareLength(call.request(), response, batch.sizeBytes());
            response.setHeader("Cache-Control", "no-store");
            response.setHeader(BATCH_HEADER, Long.toString(batch.number()));
            try {
                batch.writeTo(response.getOutputStream());
                response.flushBuffer();
            } catch (IOException e) {
                consumer.unsent(batch);
                throw e;
            }
        }
    }

    /**
     * Parses a non-negative number and caps it at the maximum, as the REST proxies do. -1 selects
     * the default.
     */
    private static long cappedNumber(HttpCall call, String name, long otherwise, long max) {
        long number = call.longNumber(name, otherwise, -1, Long.MAX_VALUE);
        return number < 0 ? otherwise : Math.min(number, max);
    }

    /**
     * Commits offsets. Their meaning depends on the kind of client. Strimzi's bridge responds
     * without a body.
     */
    void commit(HttpCall call, PullConsumer consumer, byte[] bytes)
            throws IOException, InterruptedException {
        List<Entry> entries = ConsumerBody.read(call, bytes, Commit.class).offsets();
        boolean isNext = consumer.options().offsets() == Offsets.OF_NEXT;
        Map<TopicPartition, Long> given = byPartition(entries, Entry::validOffset);
        Map<TopicPartition, Long> next = new LinkedHashMap<>();
        if (entries == null) {
            next.putAll(consumer.delivered());
        } else {
            requireKnown(call, given.keySet());
            given.forEach((partition, offset) -> next.put(partition, isNext ? offset : offset + 1));
        }
        consumer.commit(next, byPartition(entries, Entry::metadata));
        if (isNext) {
            call.empty(204);
            return;
        }
        List<Committed> results = new ArrayList<>();
        next.forEach((key, offset) ->
                results.add(new Committed(key.topic(), key.partition(), offset - 1, offset)));
        send(call, results);
    }

    /** Some clients cannot send a body with GET, so query parameters are also accepted. */
    void committed(HttpCall call, PullConsumer consumer, byte[] bytes) throws IOException {
        var body = ConsumerBody.read(call, bytes, Partitions.class);
        List<String> query = call.queryAll("partition");
        Collection<TopicPartition> partitions =
                !query.isEmpty()
                        ? ConsumerBody.partitions(query)
                        : body.partitions() == null ? consumer.assignment() : body.required();
        requireKnown(call, partitions);
        Map<TopicPartition, Position> committed = consumer.committed(List.copyOf(partitions));
        List<Stored> offsets = new ArrayList<>();
        for (TopicPartition key : partitions) {
            Position position = committed.get(key);
            if (position != null) {
                offsets.add(
                        new Stored(
                                key.topic(),
                                key.partition(),
                                position.offset(),
                                position.metadata()));
            }
        }
        send(call, Map.of("offsets", offsets));
    }

    void seek(HttpCall call, PullConsumer consumer, byte[] bytes)
            throws IOException, InterruptedException {
        var body = ConsumerBody.read(call, bytes, Seek.class);
        Map<TopicPartition, Long> positions = byPartition(body.offsets(), Entry::validOffset);
        Map<TopicPartition, Long> times = byPartition(body.timestamps(), Entry::timestampMs);
        if (body.offsets() == null && times.isEmpty()) {
            throw ConsumerBody.unprocessable("the body has neither \"offsets\" nor \"timestamps\"");
        }
        requireKnown(call, positions.keySet());
        requireKnown(call, times.keySet());
        PartitionReader reader = subscriptions.fetches().reader(consumer.options().isolation());
        times.forEach((partition, timeMs) ->
                positions.put(partition, orThrow(reader.offset(partition, timeMs).join())));
        consumer.seek(positions, consumer.options().timeoutMs());
        call.empty(204);
    }

    ConsumersServlet.BodyHandler<PullConsumer> seekTo(StartPosition to) {
        return (call, consumer, bytes) ->
                seek(
                        call,
                        consumer,
                        ConsumerBody.read(call, bytes, Partitions.class).required(),
                        to);
    }

    private void seek(
            HttpCall call, PullConsumer consumer, Set<TopicPartition> partitions, StartPosition to)
            throws InterruptedException {
        requireKnown(call, partitions);
        Map<TopicPartition, Long> positions =
                orThrow(
                        subscriptions.positions(
                                new ArrayList<>(partitions), to, consumer.options().isolation()));
        consumer.seek(positions, consumer.options().timeoutMs());
        call.empty(204);
    }

    private void requireKnown(HttpCall call, Collection<TopicPartition> partitions) {
        partitions.stream()
                .map(TopicPartition::topic)
                .distinct()
                .forEach(topic -> call.require(Operation.READ, ResourceKind.TOPIC, topic));
        MetadataImage image = orThrow(subscriptions.known());
        for (TopicPartition partition : partitions) {
            TopicImage topic = image.topic(partition.topic());
            if (topic == null) {
                throw new ProblemException(
                        new Problem(
                                404,
                                40401,
                                "unknown-topic",
                                "Topic not found",
                                "topic " + partition.topic() + " does not exist",
                                false));
            }
            if (topic.partition(partition.partition()) == null) {
                throw new ProblemException(
                        ProxyTopics.unknownPartition(topic, partition.partition()));
            }
        }
    }

    private static <T> T orThrow(CallResult<T> response) {
        return switch (response) {
            case CallResult.Success<T> given -> given.value();
            case CallResult.Failure<T> rejected ->
                    throw new ProblemException(PullProblems.of(rejected.rejected()));
        };
    }

    static void send(HttpCall call, Object body) throws IOException {
        byte[] json = JsonMapper.shared().writeValueAsBytes(body);
        call.send(200, MEDIA_TYPE, json, json.length);
    }
}
