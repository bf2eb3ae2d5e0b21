package io.taffrail.gateway.access;

import io.taffrail.kernel.access.Operation;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The scope of a browser token, within its creator's permissions.
 *
 * @param id the token's id
 * @param operations READ, WRITE or both
 * @param key the key or key prefix of all records that it reads and writes; null for any key
 * @param isPrefix whether the key is a prefix
 * @param recordsPerS how many records it may write per second; 0 for no limit
 * @param group the consumer group that its streams and WebSockets may join; null for none
 * @param webhook the webhook of the topic in which it may manage the targets of its keys; null for
 *     none
 */
public record TokenScope(
        String id,
        String topic,
        Set<Operation> operations,
        @Nullable String key,
        boolean isPrefix,
        int recordsPerS,
        @Nullable String group,
        @Nullable String webhook) {

    public TokenScope {
        operations = Set.copyOf(operations);
    }

    boolean allows(Operation operation, String name) {
        return name.equals(topic)
                && (operation == Operation.DESCRIBE || operations.contains(operation));
    }

    public boolean hasKey(byte @Nullable [] recordKey) {
        if (key == null) {
            return true;
        }
        if (recordKey == null) {
            return false;
        }
        byte[] own = key.getBytes(StandardCharsets.UTF_8);
        return isPrefix
                ? recordKey.length >= own.length
                        && Arrays.equals(recordKey, 0, own.length, own, 0, own.length)
                : Arrays.equals(recordKey, own);
    }

    /** Whether it covers the same records, so that one token can replace the other. */
    boolean isLike(TokenScope other) {
        return topic.equals(other.topic)
                && operations.equals(other.operations)
                && Objects.equals(key, other.key)
                && Objects.equals(group, other.group)
                && isPrefix == other.isPrefix;
    }
}
