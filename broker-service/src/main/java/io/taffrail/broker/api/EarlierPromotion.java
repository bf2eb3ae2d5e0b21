package io.taffrail.broker.api;

import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A forced promotion of level 8 reserves schema ids before it sends the request that level 9
 * rejects. Its batch would stay in a mirrored topic, at the offset of the source's next schema.
 */
final class EarlierPromotion {

    private static final String RESERVATION_KEY = "{\"keytype\":\"NOOP\",\"magic\":0}";

    private EarlierPromotion() {}

    /** Null unless the batches are such a reservation. */
    static @Nullable Rejection rejection(MetadataImage image, String topic, ByteBuffer batches) {
        return topic.equals(StateTopics.SCHEMAS)
                        && image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.STANDBYS
                        && MirrorConfigs.isMirrored(image, topic)
                        && isReservation(batches)
                ? new Rejection(
                        ErrorCode.POLICY_VIOLATION,
                        "this command is too old to promote topic %s at %s level %d or higher: use `taffrail mirror promote` of the cluster's release"
                                .formatted(topic, RulesLevels.FEATURE, RulesLevels.STANDBYS))
                : null;
    }

    /** A copied reservation has a leader epoch, and so has that of a later command. */
    private static boolean isReservation(ByteBuffer batches) {
        var header = new BatchHeader();
        if (!header.wrapIfComplete(batches, batches.position())
                || header.partitionLeaderEpoch() >= 0
                || header.recordCount() != 1) {
            return false;
        }
        try (var record = new BatchReader(Integer.MAX_VALUE, batches.remaining())) {
            record.open(batches, batches.position());
            return record.next()
                    && record.valueLength() >= 0
                    && StandardCharsets.UTF_8.encode(RESERVATION_KEY).equals(record.key());
        } catch (CorruptBatchException e) {
            return false;
        }
    }
}
