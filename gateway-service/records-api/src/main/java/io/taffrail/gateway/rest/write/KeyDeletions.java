package io.taffrail.gateway.rest.write;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.table.RecordTag;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import java.util.Base64;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The plans of the two routes that delete a key. */
public final class KeyDeletions {

    private KeyDeletions() {}

    /** A plan requires the topic to exist, because a dry run must not create it. */
    static Plan ofTombstone(
            HttpCall call, WritePipeline pipeline, String topicName, NewRecord tombstone) {
        TopicImage topic = orProblem(pipeline.topics().find(topicName, call.caller()));
        byte[] key = Objects.requireNonNull(tombstone.key());
        Rejection rejection = call.caller().rejectionOfKey(key);
        if (rejection != null) {
            throw new ProblemException(Problem.of(rejection));
        }
        if (tombstone.partition() != NewRecord.ANY_PARTITION
                && topic.partition(tombstone.partition()) == null) {
            throw new ProblemException(
                    Problem.of(
                            new Rejection(
                                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                                    "Topic "
                                            + topicName
                                            + " has no partition "
                                            + tombstone.partition()
                                            + ".")));
        }
        orProblem(orProblem(pipeline.form(topic)).encode(tombstone));
        return Plan.of(
                        "write_tombstone",
                        "topic_name",
                        topicName,
                        "topic_id",
                        topic.id(),
                        "key_base64",
                        Base64.getEncoder().encodeToString(key))
                .withEffects(() ->
                        Stream.ofNullable(warning(pipeline, topicName)).map(Effect::note).toList());
    }

    /** Why a tombstone removes nothing from the topic, or null. */
    static @Nullable String warning(WritePipeline pipeline, String topic) {
        return pipeline.topics().isCompacted(topic)
                ? null
                : "Topic %s is not compacted, so a tombstone removes none of the key's records. To remove them, use `taffrail erase` or POST /v3/clusters/local/erasures."
                        .formatted(topic);
    }

    /**
     * @param tag the tag of the key's current record
     */
    public static Plan ofTableKey(TopicImage topic, RecordTag tag) {
        return Plan.of(
                "delete_key",
                "topic_name",
                topic.name(),
                "topic_id",
                topic.id(),
                "partition_id",
                tag.partition(),
                "offset",
                tag.offset());
    }
}
