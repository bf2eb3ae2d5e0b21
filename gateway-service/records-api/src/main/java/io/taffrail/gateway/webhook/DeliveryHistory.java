package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.metadata.WebhookTopics;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a {@link DeliveryLog} says about one record.
 *
 * @param events oldest first
 * @param isComplete false if a part of the log was deleted or was not read
 */
public record DeliveryHistory(List<Event> events, boolean isComplete) {

    private static final int FETCH_BYTES = 1 << 20;
    private static final int EVENTS_MAX = 200;
    private static final int HEAD_BYTES = 192;
    private static final long SEARCH_MS = 10_000;

    /** By default, a record's timestamp can be an hour ahead of the broker's clock. */
    private static final long CLOCK_MARGIN_MS = 2 * 3_600_000;

    private static final Pattern HEAD =
            Pattern.compile(
                    "\\{\"webhook\":\"([^\"]+)\",\"partition\":(\\d+),\"offset\":(\\d+),\"last_offset\":(\\d+)");

    public record Event(
            String time, String type, @Nullable Integer status, @Nullable String error) {

        /** Whether the record was finished by this event. */
        public boolean isOutcome() {
            return !type.equals(DeliveryLog.FAILED);
        }
    }

    /** Reads the log from the record's time on. Blocks. */
    public static CallResult<DeliveryHistory> of(
            WebhookServices services, Webhook.Id id, WebhookRecordId record, long timestampMs) {
        var partition = new TopicPartition(WebhookTopics.deliveries(id.topic()), 0);
        PartitionReader reader = services.logs().reader();
        Clock clock = services.queues().clock();
        if (services.logs().metadata().image().topic(partition.topic()) == null) {
            return CallResult.of(new DeliveryHistory(List.of(), true));
        }
        long fromMs = Math.max(0, Math.min(timestampMs, clock.nowMs()) - CLOCK_MARGIN_MS);
        return reader.offset(partition, fromMs)
                .join()
                .flatMap(from ->
                        read(
                                new ReadCursor(reader, partition, from).skippingDeleted(),
                                id,
                                record,
                                clock));
    }

    private static CallResult<DeliveryHistory> read(
            ReadCursor cursor, Webhook.Id id, WebhookRecordId record, Clock clock) {
        long from = cursor.position();
        long endMs = clock.stopwatchMs() + SEARCH_MS;
        List<Event> events = new ArrayList<>();
        ByteBuffer created =
                StandardCharsets.UTF_8.encode(
                        "{\"webhook\":\"%s\",\"type\":\"%s\""
                                .formatted(id.name(), DeliveryLog.CREATED));
        Read read = cursor.next(FETCH_BYTES);
        boolean hasStart = from == 0 || from > cursor.logStartOffset();
        try {
            while (read instanceof Read.Records records && clock.stopwatchMs() < endMs) {
                records.forEach(line -> {
                    if (line.value() instanceof ByteBuffer value
                            && value.mismatch(created) == created.remaining()) {
                        events.clear();
                    } else if (line.value() instanceof ByteBuffer value
                            && event(value, id, record) instanceof Event event) {
                        events.add(event);
                    }
                    return true;
                });
                read = cursor.next(FETCH_BYTES);
            }
        } catch (CorruptBatchException e) {
            return CallResult.failure(Read.corrupt(e));
        }
        if (read instanceof Read.Failure failure) {
            return CallResult.failure(failure.why());
        }
        return CallResult.of(
                new DeliveryHistory(
                        List.copyOf(
                                events.subList(
                                        Math.max(0, events.size() - EVENTS_MAX), events.size())),
                        hasStart && read instanceof Read.CaughtUp && events.size() <= EVENTS_MAX));
    }

    /** Most lines are ruled out by their first fields, without being parsed. */
    private static @Nullable Event event(ByteBuffer value, Webhook.Id id, WebhookRecordId record) {
        Matcher head =
                HEAD.matcher(
                        StandardCharsets.ISO_8859_1.decode(
                                value.slice(
                                        value.position(),
                                        Math.min(HEAD_BYTES, value.remaining()))));
        if (!head.lookingAt()
                || Long.parseLong(head.group(3)) > record.offset()
                || Long.parseLong(head.group(4)) < record.offset()
                || Integer.parseInt(head.group(2)) != record.partition()
                || !head.group(1).equals(id.name())) {
            return null;
        }
        JsonNode json =
                JsonMapper.shared().readTree(StandardCharsets.UTF_8.decode(value).toString());
        boolean isListed =
                !json.has("ranges")
                        || json.get("ranges")
                                .valueStream()
                                .anyMatch(range ->
                                        range.get(0).asLong() <= record.offset()
                                                && record.offset() <= range.get(1).asLong());
        return isListed
                ? new Event(
                        json.get("time").asString(),
                        json.get("type").asString(),
                        json.hasNonNull("status") ? json.get("status").asInt() : null,
                        json.hasNonNull("error") ? json.get("error").asString() : null)
                : null;
    }
}
