package io.taffrail.gateway.table;

import java.util.UUID;

/**
 * The entity tags of one record. The topic id distinguishes it from a record of a recreated topic.
 */
public record RecordTag(UUID topicId, int partition, long offset) {

    /** The {@code ETag} of the record as JSON. */
    public String ofRecord() {
        return quoted("-" + topicId);
    }

    /** The {@code ETag} of its bare value, which is another representation (RFC 9110, 8.8.1). */
    public String ofValue() {
        return quoted("-" + topicId + "-value");
    }

    /** The tag without a topic id, which earlier releases returned and clients may still hold. */
    public String withoutTopic() {
        return quoted("");
    }

    private String quoted(String suffix) {
        return "\"" + partition + "-" + offset + suffix + "\"";
    }
}
