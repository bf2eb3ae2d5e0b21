package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.delivery.Omission;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.gateway.filter.RecordMatcher;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.text.Utf8;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Decides which records a webhook sends, by its filter and its targets. Not thread-safe. */
public final class Routing {

    private static final int MATCHERS_MAX = 256;

    private final String topic;
    private final KnownSchemas schemas;
    private final @Nullable TargetTable targets;
    private final DataDecoder keys;

    /** Many customers choose the same filter. */
    private final SequencedMap<List<String>, RecordMatcher> matchers =
            new LinkedHashMap<>(16, 0.75f, true);

    private @Nullable Object schemasState;
    private List<String> filter = List.of();

    Routing(String topic, KnownSchemas schemas, @Nullable TargetTable targets) {
        this.topic = topic;
        this.schemas = schemas;
        this.targets = targets;
        this.keys = DataDecoder.ofKeys(schemas, topic);
    }

    /**
     * Call after records have been locked, so that each change that preceded them applies.
     *
     * @param ofWebhook its current filter
     */
    CallResult<Done> refresh(List<String> ofWebhook) {
        filter = ofWebhook;
        if (schemasState != schemas.state()) {
            schemasState = schemas.state();
            matchers.clear();
        }
        return targets == null ? CallResult.of(Done.DONE) : targets.refresh();
    }

    @Nullable String key(BatchReader record) {
        return keyText(keys, record);
    }

    boolean isKeyEncoded(BatchReader record) {
        return record.key() instanceof ByteBuffer key && keys.find(key, record, false);
    }

    /** The key by which a browser token selects the record; null if it has none in UTF-8. */
    public static @Nullable String keyText(DataDecoder keys, BatchReader record) {
        if (!(keys.text(record.key(), record) instanceof ByteBuffer text)) {
            return null;
        }
        byte[] bytes = new byte[text.remaining()];
        text.get(text.position(), bytes);
        return Utf8.isValid(bytes, 0, bytes.length)
                ? new String(bytes, StandardCharsets.UTF_8)
                : null;
    }

    /** Why the record is not sent, or null. */
    @Nullable Omission omission(BatchReader record, @Nullable String key)
            throws CorruptBatchException {
        if (excludes(filter, record)) {
            return Omission.FILTERED;
        }
        if (targets == null) {
            return null;
        }
        Target target = key == null ? null : targets.get(key);
        if (target == null) {
            return Omission.NO_TARGET;
        }
        return excludes(target.filter(), record) ? Omission.FILTERED : null;
    }

    private boolean excludes(List<String> conditions, BatchReader record)
            throws CorruptBatchException {
        if (conditions.isEmpty()) {
            return false;
        }
        RecordMatcher matcher =
                matchers.computeIfAbsent(
                        conditions, texts -> RecordFilter.parse(texts).matcher(schemas, topic));
        if (matchers.size() > MATCHERS_MAX) {
            matchers.pollFirstEntry();
        }
        return matcher.excludes(record);
    }
}
