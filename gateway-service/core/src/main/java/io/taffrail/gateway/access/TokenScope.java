package io.taffrail.gateway.access;

import io.taffrail.kernel.access.Operation;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a token for a page in a browser is good for, within what its maker may do.
 *
 * @param id of the token
 * @param operations READ, WRITE or both
 * @param key the key of all records that it reads and writes, or how they begin; null for any key
 * @param isPrefix whether keys need only begin so
 * @param recordsPerS how many records it writes in a second; 0 for any number
 */
public record TokenScope(
        String id,
        String topic,
        Set<Operation> operations,
        @Nullable String key,
        boolean isPrefix,
        int recordsPerS) {

    public TokenScope {
        operations = Set.copyOf(operations);
    }

    boolean allows(Operation operation, String name) {
        return name.equals(topic)
                && (operation == Operation.DESCRIBE || operations.contains(operation));
    }

    boolean hasKey(byte @Nullable [] recordKey) {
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

    /** Whether it is for the same records, so that one token can follow the other. */
    boolean isLike(TokenScope other) {
        return topic.equals(other.topic)
                && operations.equals(other.operations)
                && Objects.equals(key, other.key)
                && isPrefix == other.isPrefix;
    }
}
