package io.taffrail.gateway.body;

import io.taffrail.gateway.memory.ReservedMemory;
import org.jspecify.annotations.Nullable;

/**
 * A whole body on the heap, with what will be made of it.
 *
 * @param heap what it takes, to be given back; null when it is too small to count
 */
public record Body(byte[] bytes, @Nullable ReservedMemory heap) implements AutoCloseable {

    @Override
    public void close() {
        if (heap != null) {
            heap.close();
        }
    }
}
