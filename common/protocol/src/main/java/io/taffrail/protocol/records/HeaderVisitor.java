package io.taffrail.protocol.records;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Receives one header of a record. */
@FunctionalInterface
public interface HeaderVisitor {
    void visit(ByteBuffer key, @Nullable ByteBuffer value);
}
