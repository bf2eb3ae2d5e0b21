package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.stream.ResumeToken;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Builds the {@code id:} lines for consecutive events of one partition. Each is the resume token,
 * in which only that partition's offset changes.
 */
final class EventIds {

    private final String before;
    private final String after;
    private final long ownNextOffset;

    EventIds(ResumeToken position, TopicPartition partition) {
        Map<TopicPartition, Long> offsets = new HashMap<>(position.nextOffsets());
        ownNextOffset = offsets.getOrDefault(partition, 0L);
        // No real offset is that large, so it serves as a placeholder in the text.
        String mark = Long.toString(Long.MAX_VALUE);
        offsets.put(partition, Long.MAX_VALUE);
        String token = position.at(offsets).toString();
        int at = token.indexOf(mark);
        before = "id: " + token.substring(0, at);
        after = token.substring(at + mark.length()) + "\n";
    }

    long ownNextOffset() {
        return ownNextOffset;
    }

    byte[] line(long nextOffset) {
        return (before + nextOffset + after).getBytes(StandardCharsets.US_ASCII);
    }
}
