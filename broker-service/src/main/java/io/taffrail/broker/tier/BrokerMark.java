package io.taffrail.broker.tier;

import io.taffrail.kernel.metadata.EntryTimes;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of an empty object by which a broker process shows that it uses the store. Each renewal
 * has a new name.
 *
 * @param metadataMs the time of the last metadata change that the process has seen
 * @param intervalMs how often it renews the mark
 */
record BrokerMark(int nodeId, UUID incarnationId, long metadataMs, long intervalMs, long sequence) {
    private static final Pattern FORMAT =
            Pattern.compile(
                    "(\\d{1,9})_([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})_(\\d{1,18})_(\\d{1,12})_(\\d{1,18})(\\..*\\.tmp)?");

    /**
     * Also accepts the temporary file of an interrupted write. Null if no broker wrote the name.
     */
    static @Nullable BrokerMark parse(String name) {
        Matcher fields = FORMAT.matcher(name);
        return fields.matches()
                ? new BrokerMark(
                        Integer.parseInt(fields.group(1)),
                        UUID.fromString(fields.group(2)),
                        Long.parseLong(fields.group(3)),
                        Long.parseLong(fields.group(4)),
                        Long.parseLong(fields.group(5)))
                : null;
    }

    /** Whether its process is the one that the metadata lists for its broker. */
    boolean isRegistered(MetadataImage image) {
        NodeImage node = image.node(nodeId);
        return node != null && node.incarnationId().equals(incarnationId);
    }

    /** Whether this metadata had the change that its process saw last. */
    boolean sharesHistory(MetadataImage image) {
        EntryTimes times = image.recovery().times();
        return times.covers(metadataMs) && !times.lacks(metadataMs);
    }

    @Override
    public String toString() {
        return nodeId + "_" + incarnationId + "_" + metadataMs + "_" + intervalMs + "_" + sequence;
    }
}
