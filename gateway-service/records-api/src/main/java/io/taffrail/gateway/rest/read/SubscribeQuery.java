package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.consume.GroupOptions;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.OnReset;
import io.taffrail.gateway.stream.OnSlow;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.gateway.stream.RecordShape;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.StopPosition;
import io.taffrail.gateway.stream.SubscribeOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses a subscriber's options from the query string. They are the same for pages, streams and
 * WebSockets.
 */
public final class SubscribeQuery {

    static final String ALL_PARTITIONS = "*";

    private static final int BATCH_MAX = 10_000;

    private SubscribeQuery() {}

    /**
     * @param topics a comma-separated list
     * @param from the default start position
     */
    public static SubscribeOptions parse(
            HttpCall call, String topics, Framing framing, String from, int batchMax, long nowMs) {
        reject(call, "only JSON pages of records can be ordered", "order");
        return new SubscribeOptions(
                permission(call, topics),
                partitions(call),
                from(call, from, nowMs),
                encoding(call, framing),
                filter(call),
                onSlow(call),
                onReset(call),
                call.number("batch", batchMax, 1, BATCH_MAX),
                call.query("limit") == null
                        ? SubscribeOptions.NO_LIMIT
                        : call.number("limit", 1, 1, Integer.MAX_VALUE),
                isolation(call));
    }

    /** A client may send a stream's options with a page, where they have no effect. */
    static void validateStreamOptions(HttpCall call) {
        onSlow(call);
        onReset(call);
        call.number("batch", 1, 1, BATCH_MAX);
    }

    private static OnSlow onSlow(HttpCall call) {
        return call.option("on_slow", OnSlow.BLOCK, OnSlow::parse, "block, skip or close");
    }

    private static OnReset onReset(HttpCall call) {
        return call.option(
                "on_reset", OnReset.EARLIEST, OnReset::parse, "earliest, latest or close");
    }

    /** The isolation level; {@code read_committed} by default. */
    public static Isolation isolation(HttpCall call) {
        return call.option("isolation", Isolation.COMMITTED, Isolation::parse, Isolation.NAMES);
    }

    /** The group that the subscriber joins, or null. */
    public static @Nullable GroupOptions group(HttpCall call) {
        try {
            return GroupOptions.parse(
                    call.query("group", ""), call.query("ack", ""), partitions(call));
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.badRequest(String.valueOf(e.getMessage())));
        }
    }

    /**
     * The caller's permission to read the topics, as a member of the group if the query specifies
     * one.
     *
     * @param topics a comma-separated list
     */
    static ReadPermission permission(HttpCall call, String topics) {
        String group = call.query("group", "");
        return ReadPermission.ofSubscriber(
                call.caller(),
                Arrays.stream(topics.split(",", -1)).distinct().toList(),
                group.isEmpty() ? null : group);
    }

    static StartPosition from(HttpCall call, String otherwise, long nowMs) {
        String lastEventId = call.header("Last-Event-ID");
        if (lastEventId == null) {
            lastEventId = call.query("last_event_id");
        }
        try {
            if (lastEventId != null && !lastEventId.isEmpty()) {
                return StartPosition.parse("resume:" + lastEventId, nowMs);
            }
            if (isFromCommitted(call)) {
                return new StartPosition.Latest();
            }
            StartPosition from = StartPosition.parse(call.query("from", otherwise), nowMs);
            return call.query("group") == null ? from : GroupOptions.checked(from);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.badRequest(String.valueOf(e.getMessage())));
        }
    }

    static boolean isFromCommitted(HttpCall call) {
        return !call.query("group", "").isEmpty()
                && GroupOptions.COMMITTED.equals(call.query("from"));
    }

    public static Encoding encoding(HttpCall call, Framing framing) {
        if (isCloudEvents(call)) {
            // A receipt must not become an attribute of the event.
            boolean isManual = "manual".equals(call.query("ack"));
            return Encoding.events(
                    framing, isManual ? RecordShape.PLACED_EVENT : RecordShape.ofEvents(framing));
        }
        DataFormat key = call.dataFormat("key_format");
        // Write requests use the same parameter name.
        String name = call.query("value_format") == null ? "value" : "value_format";
        DataFormat value = call.dataFormat(name);
        return call.flag("decoded")
                ? new Encoding(key.withJson(), value.withJson(), framing)
                : new Encoding(key, value, framing);
    }

    /** Whether {@code format=cloudevents} requests events instead of records. */
    static boolean isCloudEvents(HttpCall call) {
        return call.option("format", false, RecordShape::isCloudEvents, "records or cloudevents");
    }

    public static List<Integer> partitions(HttpCall call) {
        String list = call.query("partition");
        List<Integer> partitions = new ArrayList<>();
        if (list != null && !list.equals(ALL_PARTITIONS)) {
            for (String text : list.split(",", -1)) {
                try {
                    partitions.add(Integer.parseUnsignedInt(text));
                } catch (NumberFormatException e) {
                    throw new ProblemException(
                            Problem.badRequest(
                                    "invalid partition="
                                            + list
                                            + ": use a list of partition numbers, or * for all"));
                }
            }
        }
        return partitions;
    }

    /** The query's filter combined with that of the caller's token, or null. */
    static @Nullable RecordFilter filter(HttpCall call) {
        return RecordFilter.within(call.caller().scope(), conditions(call, "filter"));
    }

    /** The search conditions, or null. */
    static @Nullable RecordFilter search(HttpCall call) {
        return conditions(call, "search");
    }

    private static @Nullable RecordFilter conditions(HttpCall call, String parameter) {
        List<String> conditions = call.queryAll(parameter);
        if (conditions.isEmpty()) {
            return null;
        }
        try {
            return RecordFilter.parse(parameter, conditions);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.badRequest(String.valueOf(e.getMessage())));
        }
    }

    /** The stop position; by default the current end of the log. */
    static StopPosition to(HttpCall call, long nowMs) {
        String to = call.query("to");
        try {
            return to == null ? new StopPosition.End() : StopPosition.parse(to, nowMs);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.badRequest(String.valueOf(e.getMessage())));
        }
    }

    /** Whether {@code order=time} requests the records of all partitions in timestamp order. */
    static boolean isByTime(HttpCall call) {
        return call.option(
                "order",
                false,
                order -> order.equals("time") ? true : null,
                "time, or omit it to read one partition after another");
    }

    /** Rejects parameters that would have no effect. */
    static void reject(HttpCall call, String why, String... parameters) {
        for (String parameter : parameters) {
            if (call.query(parameter) != null) {
                throw new ProblemException(
                        Problem.badRequest(parameter + "= is not supported here: " + why));
            }
        }
    }
}
