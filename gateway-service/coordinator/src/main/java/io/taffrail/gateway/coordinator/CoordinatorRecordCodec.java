package io.taffrail.gateway.coordinator;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Converts entries to the keys and values of records, and back. */
public interface CoordinatorRecordCodec<E> {

    ByteBuffer key(E entry);

    /** Null for a tombstone. */
    @Nullable ByteBuffer value(E entry);

    /**
     * @param value null in a tombstone
     * @return null for a record type that this version does not know; such a record is ignored
     */
    @Nullable E read(ByteBuffer key, @Nullable ByteBuffer value);
}
