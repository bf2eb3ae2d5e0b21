package io.taffrail.gateway.body;

import io.taffrail.gateway.memory.ReservedMemory;
import org.jspecify.annotations.Nullable;

/**
 * A complete body on the heap.
 *
 * @param heap the reservation for the body and the objects built from it, released on close; null
 *     if the body is too small to count
 */
public record Body(byte[] bytes, @Nullable ReservedMemory heap) implements AutoCloseable {

    @Override
    public void close() {
        if (heap != null) {
            heap.close();
        }
    }
}
