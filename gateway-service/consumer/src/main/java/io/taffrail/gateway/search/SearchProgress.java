package io.taffrail.gateway.search;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.stream.ResumeToken;

/**
 * The progress of a search.
 *
 * @param records how many offsets it has passed, of {@code total}
 * @param bytes how much of the log it has read
 * @param found how many records matched
 * @param next where to continue
 */
public record SearchProgress(long records, long total, long bytes, long found, ResumeToken next) {

    /** The sum of this range and the one that follows it. */
    public SearchProgress plus(SearchProgress later) {
        return new SearchProgress(
                records + later.records,
                total + later.total,
                bytes + later.bytes,
                found + later.found,
                later.next);
    }

    /** Writes the fields of a JSON object, without the position. */
    public JsonBytes writeTo(JsonBytes out) {
        out.ascii("\"records\":").number(records).ascii(",\"total\":").number(total);
        out.ascii(",\"bytes\":").number(bytes).ascii(",\"found\":").number(found);
        out.ascii(",\"partitions\":[");
        boolean[] isFirst = {true};
        next.nextOffsets().keySet().stream()
                .mapToInt(TopicPartition::partition)
                .distinct()
                .sorted()
                .forEach(partition -> {
                    out.ascii(isFirst[0] ? "" : ",").number(partition);
                    isFirst[0] = false;
                });
        return out.raw((byte) ']');
    }
}
