package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.config.LateWrites;
import io.taffrail.kernel.runtime.Clock;
import java.util.Set;

/** The warning for a write whose timestamps are already beyond its topic's retention. */
record RetentionWarning(TopicDirectory topics, Clock clock) {

    /** Empty unless the timestamp is that old. */
    Set<String> of(String topic, long oldestMs) {
        long nowMs = clock.nowMs();
        String warning =
                LateWrites.isLate(oldestMs, 0, nowMs)
                        ? LateWrites.warning(topics.configs(), topic, oldestMs, nowMs)
                        : null;
        return warning == null ? Set.of() : Set.of(warning);
    }

    /** Appends the field to an object that has others, unless there are no warnings. */
    static void append(JsonBytes out, Set<String> warnings) {
        String before = ",\"warnings\":[";
        for (String warning : warnings) {
            out.ascii(before).string(warning);
            before = ",";
        }
        if (!warnings.isEmpty()) {
            out.raw((byte) ']');
        }
    }
}
