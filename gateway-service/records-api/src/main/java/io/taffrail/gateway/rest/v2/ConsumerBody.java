package io.taffrail.gateway.rest.v2;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.body.JsonBody;
import io.taffrail.gateway.body.TextBody;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.Timestamps;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The request bodies of a REST consumer. They are parsed regardless of the declared media type. */
final class ConsumerBody {

    record Subscription(
            @Nullable List<String> topics,
            @JsonProperty("topic_pattern") @Nullable String pattern) {}

    record Partitions(@Nullable List<Entry> partitions) {

        Set<TopicPartition> required() {
            if (partitions == null) {
                throw unprocessable("the body has no \"partitions\"");
            }
            return byPartition(partitions, entry -> entry).keySet();
        }
    }

    record Commit(@Nullable List<Entry> offsets) {}

    record Seek(@Nullable List<Entry> offsets, @Nullable List<Entry> timestamps) {}

    /** Other fields are ignored, because clients send back the records that they have polled. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Entry(
            @Nullable String topic,
            @Nullable Integer partition,
            @Nullable Long offset,
            @Nullable String timestamp,
            @Nullable String metadata) {

        TopicPartition key() {
            if (topic == null || partition == null || partition < 0) {
                throw unprocessable(
                        "topic %s, partition %s does not identify a partition: specify \"topic\" and a non-negative \"partition\""
                                .formatted(topic, partition));
            }
            return new TopicPartition(topic, partition);
        }

        long validOffset() {
            if (offset == null || offset < 0 || offset == Long.MAX_VALUE) {
                throw unprocessable(
                        "the offset of %s is %s, which is not a non-negative integer"
                                .formatted(key(), offset));
            }
            return offset;
        }

        long timestampMs() {
            Long timestampMs = timestamp == null ? null : Timestamps.parse(timestamp);
            if (timestampMs == null || timestampMs < 0) {
                throw unprocessable(
                        "the timestamp of %s is %s: use a time such as 2026-11-20T10:00:00Z, or milliseconds since the epoch"
                                .formatted(key(), timestamp));
            }
            return timestampMs;
        }
    }

    private ConsumerBody() {}

    /** An empty body has no fields. */
    static <T> T read(HttpCall call, byte[] body, Class<T> type) throws IOException {
        byte[] text = TextBody.utf8(body, call.request().getContentType());
        return JsonBody.read(JsonBody.orEmptyObject(text), type, Problem::unprocessable);
    }

    /** Keeps the order of the entries, and omits those whose value is null. */
    static <V> Map<TopicPartition, V> byPartition(
            @Nullable List<Entry> entries, Function<Entry, @Nullable V> value) {
        Map<TopicPartition, V> values = new LinkedHashMap<>();
        for (Entry entry : entries == null ? List.<Entry>of() : entries) {
            V found = value.apply(entry);
            if (found != null) {
                values.put(entry.key(), found);
            }
        }
        return values;
    }

    /** Parses the partitions in a query, each written as {@code topic:0}. */
    static List<TopicPartition> partitions(List<String> query) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (String list : query) {
            for (String text : list.split(",", -1)) {
                int colon = text.lastIndexOf(':');
                Long number = colon < 0 ? null : number(text.substring(colon + 1));
                if (number == null || number < 0 || number > Integer.MAX_VALUE) {
                    throw new ProblemException(
                            Problem.badRequest(
                                    "invalid partition="
                                            + text
                                            + ": use topic:0, and repeat the parameter for each partition"));
                }
                partitions.add(new TopicPartition(text.substring(0, colon), number.intValue()));
            }
        }
        return partitions;
    }

    private static @Nullable Long number(String text) {
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    static ProblemException unprocessable(String detail) {
        return new ProblemException(Problem.unprocessable(detail));
    }
}
