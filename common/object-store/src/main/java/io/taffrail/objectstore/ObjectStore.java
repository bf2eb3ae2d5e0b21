package io.taffrail.objectstore;

import java.io.IOException;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A flat collection of objects whose keys contain slashes. An object appears completely or not at
 * all, and later calls see it. A call that throws may still take effect.
 */
public interface ObjectStore extends AutoCloseable {

    /** Returns once the first {@code length} bytes are stored durably. */
    void put(String key, byte[] bytes, int length) throws IOException;

    /** Null if there is no such object. */
    byte @Nullable [] get(String key) throws IOException;

    /**
     * Visits the key and the size of each object below a prefix that ends with a slash.
     *
     * @param after empty, or the highest key that a failed call has visited. A store that lists in
     *     order continues there, and any other starts again
     */
    void list(String prefix, String after, ObjLongConsumer<String> visitor) throws IOException;

    /** Succeeds if there is no such object. */
    void delete(String key) throws IOException;

    /** The store's URL, for messages. */
    String url();

    @Override
    default void close() {}
}
