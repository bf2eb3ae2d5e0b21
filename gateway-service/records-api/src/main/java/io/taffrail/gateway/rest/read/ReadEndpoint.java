package io.taffrail.gateway.rest.read;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.cloudevents.StructuredEvent;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.GroupOptions;
import io.taffrail.gateway.consume.GroupServices;
import io.taffrail.gateway.consume.ReaderStart;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.rest.connection.HttpStreams;
import io.taffrail.gateway.rest.connection.StreamingResponse;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.RecordShape;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * {@code GET /topics/{t}/records} and related endpoints. A JSON response is a page with the
 * position of the next page; NDJSON and server-sent events are streams.
 */
public final class ReadEndpoint {

    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 10_000;
    private static final int WINDOW_DEFAULT = 1_000;
    private static final int WINDOW_MAX = 1_000_000;
    private static final int WAIT_MS_MAX = 60_000;
    private static final int BYTES_DEFAULT = 8 * 1024 * 1024;
    private static final int BYTES_MAX = 64 * 1024 * 1024;
    private static final int STARTS_MAX = 5;

    private final Subscriptions subscriptions;
    private final GroupServices groups;
    private final HttpStreams streams;
    private final RecordPages pages;

    private final OneRecord oneRecord;
    private final SearchEndpoint searches;
    private final AckEndpoint acks;
    private final Clock clock;

    /** Looks up the start of a page, and sends the page. */
    private interface Page {
        void send() throws IOException, InterruptedException;
    }

    public ReadEndpoint(
            Subscriptions subscriptions,
            GroupServices groups,
            HttpStreams streams,
            RequestMemory memory,
            SearchEndpoint searches,
            AckEndpoint acks,
            Clock clock) {
        this.acks = acks;
        this.streams = streams;
        this.subscriptions = subscriptions;
        this.groups = groups;
        PartitionReader reader = subscriptions.fetches().reader();
        KnownSchemas schemas = subscriptions.fetches().schemas();
        this.pages =
                new RecordPages(
                        subscriptions.statelessReader(),
                        new TimeOrder(reader, schemas, memory),
                        memory,
                        streams.spool());

        this.oneRecord = new OneRecord(reader, schemas, memory);
        this.searches = searches;
        this.clock = clock;
    }

    public void records(HttpCall call, String topics) throws IOException, InterruptedException {
        SubscribeQuery.validateStreamOptions(call);
        call.number("timeout", 0, 0, Integer.MAX_VALUE);
        if (call.accepts("text/event-stream")) {
            events(call, topics);
        } else if (call.accepts("application/x-ndjson") || call.accepts("application/jsonl")) {
            lines(call, topics);
        } else if (SearchEndpoint.isSearch(call)) {
            searches.page(call, topics, limit(call));
        } else {
            fromRemainingRecords(call, () -> pageAsAccepted(call, topics));
        }
    }

    /**
     * Retention can delete the first record between the lookup of the start and the fetch. That is
     * no error unless the reader has a position, so the page starts again.
     */
    private void fromRemainingRecords(HttpCall call, Page page)
            throws IOException, InterruptedException {
        for (int starts = 1; ; starts++) {
            try {
                page.send();
                return;
            } catch (ProblemException e) {
                if (e.problem().errorCode() != Problem.OFFSET_OUT_OF_RANGE || hasPosition(call)) {
                    throw e;
                }
                if (starts == STARTS_MAX) {
                    throw new ProblemException(Problem.overloaded(RecordPages.DELETED_MEANWHILE));
                }
            }
        }
    }

    /** A reader at the end has one too: a later start would skip records that it waits for. */
    private boolean hasPosition(HttpCall call) {
        return switch (SubscribeQuery.from(call, "earliest", clock.nowMs())) {
            case StartPosition.Earliest _, StartPosition.Last _, StartPosition.Since _ -> false;
            case StartPosition.At _, StartPosition.Latest _, StartPosition.Table _ -> true;
        };
    }

    private void pageAsAccepted(HttpCall call, String topics)
            throws IOException, InterruptedException {
        if (call.accepts("application/vnd.kafka")) {
            proxyArray(
                    call,
                    positions(call, topics, SubscribeQuery.partitions(call)),
                    call.number("timeout", 0, 0, WAIT_MS_MAX));
        } else if (call.accepts(StructuredEvent.BATCH_MEDIA_TYPE)
                || SubscribeQuery.isCloudEvents(call)) {
            eventBatch(call, topics);
        } else {
            page(call, topics);
        }
    }

    public void events(HttpCall call, String topics) throws IOException {
        stream(call, topics, Framing.EVENT);
    }

    private void lines(HttpCall call, String topics) throws IOException {
        stream(call, topics, Framing.LINE);
    }

    private void stream(HttpCall call, String topics, Framing framing) throws IOException {
        if (SearchEndpoint.isRange(call)) {
            searches.stream(call, topics, framing);
            return;
        }
        SubscribeOptions options =
                SubscribeQuery.parse(
                        call,
                        topics,
                        framing,
                        "latest",
                        SubscribeOptions.BATCH_MAX_DEFAULT,
                        clock.nowMs());
        GroupOptions group = SubscribeQuery.group(call);

        // A group member is assigned its partitions later, but the topics must already exist.
        orProblem(subscriptions.partitions(options.permission(), options.partitions()));
        if (group != null && group.isManualAck()) {
            int window = call.number("window", WINDOW_DEFAULT, 1, WINDOW_MAX);
            StreamingResponse.send(
                    call,
                    framing,
                    streams::enter,
                    acks.open(options, group, window, streams.spool()));
            return;
        }
        ReaderStart start = orProblem(groups.resolve(options, group, Credit.unlimited()));
        StreamingResponse.send(
                call,
                framing,
                streams::enter,
                new RecordStream(
                        subscriptions,
                        groups,
                        options,
                        start,
                        streams.spool(),
                        framing == Framing.EVENT));
    }

    private void page(HttpCall call, String topics) throws IOException, InterruptedException {
        RecordPages.Query query = query(call, topics);
        Encoding encoding = SubscribeQuery.encoding(call, Framing.ELEMENT);
        if (SubscribeQuery.isByTime(call)) {
            pages.sendInTimeOrder(call, query, PageFormat.object(encoding));
        } else {
            pages.send(call, query, PageFormat.object(encoding));
        }
    }

    /** A page in the batch format of CloudEvents, which has no field for the next position. */
    private void eventBatch(HttpCall call, String topics) throws IOException, InterruptedException {
        rejectOrder(call);
        pages.send(
                call,
                query(call, topics),
                new PageFormat(
                        StructuredEvent.BATCH_MEDIA_TYPE,
                        true,
                        "]\n",
                        false,
                        PageFormat.encoded(Encoding.events(Framing.ELEMENT, RecordShape.EVENT))));
    }

    private RecordPages.Query query(HttpCall call, String topics) {
        ResumeToken positions = positions(call, topics, SubscribeQuery.partitions(call));
        return new RecordPages.Query(
                positions,
                ends(call, positions),
                limit(call),
                call.number("max_bytes", BYTES_DEFAULT, 1, BYTES_MAX),
                waitMs(call),
                SubscribeQuery.filter(call),
                SubscribeQuery.isolation(call),
                isContinued(call));
    }

    private boolean isContinued(HttpCall call) {
        return call.query("offset") == null
                && SubscribeQuery.from(call, "earliest", clock.nowMs()) instanceof StartPosition.At;
    }

    private static void rejectOrder(HttpCall call) {
        SubscribeQuery.reject(call, "only JSON pages of records can be ordered", "order");
    }

    static int limit(HttpCall call) {
        return call.number("limit", LIMIT_DEFAULT, 1, LIMIT_MAX);
    }

    /** The end offsets of the page, if the query specifies them. */
    private Map<TopicPartition, Long> ends(HttpCall call, ResumeToken positions) {
        return call.query("to") == null
                ? Map.of()
                : orProblem(
                        SubscribeQuery.to(call, clock.nowMs())
                                .resolve(
                                        subscriptions,
                                        List.copyOf(positions.nextOffsets().keySet()),
                                        SubscribeQuery.isolation(call)));
    }

    /** Sends one record. Its partition must exist. */
    public void record(HttpCall call, String topic, int partition, String offset)
            throws IOException, InterruptedException {
        requirePartition(call, topic, partition);
        if (call.caller().scope() != null) {
            throw new ProblemException(
                    Problem.of(
                            new Rejection(
                                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                                    "a browser token can only list records: use /topics/"
                                            + topic
                                            + "/records")));
        }
        oneRecord.send(call, new TopicPartition(topic, partition), offset);
    }

    private void requirePartition(HttpCall call, String topic, int partition) {
        var permission = new ReadPermission(call.caller(), List.of(topic), null);
        orProblem(subscriptions.partitions(permission, List.of(partition)));
    }

    /** Sends the bare array of the REST proxy v2 API. */
    public void partitionRecords(HttpCall call, String topic, int partition)
            throws IOException, InterruptedException {
        int waitMs = call.number("timeout", 1000, 0, WAIT_MS_MAX);
        if (call.query("offset") == null) {
            fromRemainingRecords(
                    call,
                    () -> proxyArray(call, positions(call, topic, List.of(partition)), waitMs));
        } else {
            var key = new TopicPartition(topic, partition);
            long at = call.longNumber("offset", 0, 0, Long.MAX_VALUE);
            requirePartition(call, topic, partition);
            proxyArray(call, new ResumeToken(Map.of(key, at)).in(subscriptions.image()), waitMs);
        }
    }

    private void proxyArray(HttpCall call, ResumeToken positions, int waitMs)
            throws IOException, InterruptedException {
        rejectOrder(call);
        DataFormat format = ProxyFormats.accepted(call);
        var query =
                new RecordPages.Query(
                        positions,
                        ends(call, positions),
                        call.number("limit", LIMIT_MAX, 1, LIMIT_MAX),
                        call.number("max_bytes", BYTES_DEFAULT, 1, BYTES_MAX),
                        waitMs,
                        SubscribeQuery.filter(call),
                        SubscribeQuery.isolation(call),
                        isContinued(call));
        boolean isProxyClient = call.accepts("application/vnd.kafka");
        String mediaType = isProxyClient ? ProxyFormats.mediaType(format) : "application/json";
        PageFormat.Elements elements =
                format == DataFormat.PLAIN_BASE64
                        ? ProxyRecords::writeBinary
                        : PageFormat.encoded(
                                format.needsSchema()
                                        ? new Encoding(format, format, Framing.ELEMENT)
                                        : arrayEncoding(call, isProxyClient));
        pages.send(call, query, new PageFormat(mediaType, true, "]", true, elements));
    }

    private static Encoding arrayEncoding(HttpCall call, boolean isProxyClient) {
        Encoding encoding = SubscribeQuery.encoding(call, Framing.ELEMENT);
        return isProxyClient
                ? new Encoding(
                        ProxyFormats.orAnyJson(encoding.key()),
                        ProxyFormats.orAnyJson(encoding.value()),
                        encoding.framing(),
                        encoding.shape())
                : encoding;
    }

    private ResumeToken positions(HttpCall call, String topics, List<Integer> partitions) {
        StartPosition from = SubscribeQuery.from(call, "earliest", clock.nowMs());
        List<TopicPartition> found =
                orProblem(
                        subscriptions.partitions(
                                SubscribeQuery.permission(call, topics), partitions));
        if (from instanceof StartPosition.Latest && SubscribeQuery.isFromCommitted(call)) {
            from =
                    new StartPosition.At(
                            orProblem(
                                    groups.calls()
                                            .committed(call.query("group", ""), found)
                                            .join()));
        }
        return orProblem(subscriptions.start(found, from, SubscribeQuery.isolation(call)));
    }

    /**
     * Parses {@code wait=} or {@code Prefer: wait=}. The value is in seconds unless it has the
     * suffix {@code ms}.
     */
    public static int waitMs(HttpCall call) {
        String text = call.query("wait");
        if (text == null) {
            text = call.preference("wait");
        }
        if (text == null) {
            return 0;
        }
        boolean isMs = text.endsWith("ms");
        String digits = isMs ? text.substring(0, text.length() - 2) : text.replaceAll("s$", "");
        try {
            double amount = Double.parseDouble(digits);
            double waitMs = isMs ? amount : amount * 1000;
            if (waitMs >= 0 && waitMs <= WAIT_MS_MAX) {
                return (int) waitMs;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new ProblemException(
                Problem.badRequest(
                        "wait="
                                + text
                                + " is not a duration from 0 to "
                                + WAIT_MS_MAX / 1000
                                + " seconds"));
    }
}
