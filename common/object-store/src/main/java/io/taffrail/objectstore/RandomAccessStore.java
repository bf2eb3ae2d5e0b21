package io.taffrail.objectstore;

import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A store that also reads parts of objects and of listings. */
public interface RandomAccessStore extends ObjectStore {

    /** Null if there is no such object, and fewer bytes if it is too short. */
    default byte @Nullable [] get(String key, long position, int length) throws IOException {
        List<byte[]> parts = getParts(key, position, length, size -> List.of(new byte[size]));
        return parts == null ? null : parts.getFirst();
    }

    /**
     * The same bytes in the caller's memory.
     *
     * @param memory returns arrays of exactly that total size, once for each attempt
     */
    @Nullable List<byte[]> getParts(
            String key, long position, int length, IntFunction<List<byte[]>> memory)
            throws IOException;

    /**
     * The first objects and folders directly below a prefix that ends with a slash.
     *
     * @param after only greater names are listed
     */
    Listing listFolder(String prefix, String after) throws IOException;
}
