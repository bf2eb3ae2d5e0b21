package io.taffrail.gateway.purge;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.reset.ResetTarget;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether records of a topic can be deleted, and up to which offset. */
public final class PurgeRule {

    private PurgeRule() {}

    /**
     * Kafka's two reasons to keep the records of a topic.
     *
     * @param cleanupPolicy the words of the topic's setting
     */
    public static Optional<Rejected> refusal(TopicImage topic, List<String> cleanupPolicy) {
        if (topic.internal() || StateTopics.contains(topic.name())) {
            return Optional.of(
                    new Rejected(
                            Rejection.INVALID_TOPIC_EXCEPTION,
                            StateTopics.deletionObjection(topic.name())
                                    .orElse(
                                            ("Records of internal topic %s cannot be"
                                                            + " deleted. Lower its retention.ms instead.")
                                                    .formatted(topic.name()))));
        }
        boolean isOnlyCompacted =
                cleanupPolicy.contains("compact") && !cleanupPolicy.contains("delete");
        return isOnlyCompacted
                ? Optional.of(
                        new Rejected(
                                Rejection.POLICY_VIOLATION,
                                ("Records of %s cannot be deleted by offset or time,"
                                                + " because its cleanup.policy is compact. Write a"
                                                + " tombstone for each key, or set the policy to"
                                                + " compact,delete.")
                                        .formatted(topic.name())))
                : Optional.empty();
    }

    /**
     * Reads where the records that stay begin: {@code latest} for none of the present ones, an
     * offset, a time or duration as in a reset of offsets, or a token such as {@code orders:0=42}.
     *
     * @throws IllegalArgumentException naming what can be given
     */
    public static ResetTarget parse(String before, long nowMs) {
        ResetTarget target;
        try {
            target = ResetTarget.parse(before, nowMs);
        } catch (IllegalArgumentException e) {
            throw notUnderstood(before);
        }
        return switch (target) {
            case ResetTarget.Latest _,
                    ResetTarget.Offset _,
                    ResetTarget.Since _,
                    ResetTarget.Given _ ->
                    target;
            case ResetTarget.Earliest _, ResetTarget.Shift _, ResetTarget.LikeGroup _ ->
                    throw notUnderstood(before);
        };
    }

    private static IllegalArgumentException notUnderstood(String before) {
        return new IllegalArgumentException(
                "'"
                        + before
                        + "' is not a valid position for a deletion. Use latest for all records,"
                        + " an offset, @TIME (ISO 8601 or epoch milliseconds), a duration before"
                        + " now such as 10m or PT1H, or an offset per partition such as"
                        + " orders:0=42,1=17.");
    }

    /**
     * Why that offset cannot be the first one that stays, or nothing. Kafka refuses it too: a
     * typing error must not empty the partition.
     */
    public static @Nullable String objection(ShortenedLog log) {
        return log.wanted() <= log.endOffset()
                ? null
                : ("Offset %d is beyond the end of %s, which is %d. Use a lower offset,"
                                + " or latest to delete all records.")
                        .formatted(log.wanted(), log.partition(), log.endOffset());
    }

    /** The first offset that stays; null where the target does not name the partition. */
    public static @Nullable Long wanted(
            ResetTarget target, TopicPartition partition, long endOffset, @Nullable Long byTime) {
        return switch (target) {
            case ResetTarget.Latest _ -> endOffset;
            case ResetTarget.Offset to -> to.offset();
            case ResetTarget.Since _ -> byTime;
            case ResetTarget.Given given -> given.nextOffsets().get(partition);
            case ResetTarget.Earliest _, ResetTarget.Shift _, ResetTarget.LikeGroup _ -> null;
        };
    }
}
