package io.taffrail.broker.tier;

import io.taffrail.objectstore.Listing;
import io.taffrail.objectstore.RandomAccessStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The object store as a broker uses it. No call blocks, and each completes within a deadline, on
 * any thread. An object appears completely or not at all, and later calls see it. A call that fails
 * may still take effect, even much later.
 */
public interface Bucket {
    /** The folder of the brokers' marks, below that of their cluster. */
    String MARKS = "brokers/";

    /** Completes once the first {@code length} bytes are stored durably. */
    CompletableFuture<Void> put(String key, byte[] bytes, int length);

    /** Completes with null if there is no such object. */
    CompletableFuture<byte @Nullable []> get(String key);

    /** Completes with null if there is no such object, and with fewer bytes if it is too short. */
    CompletableFuture<byte @Nullable []> get(String key, long position, int length);

    /** See {@link RandomAccessStore#getParts}. After a failure, the arrays may still be written. */
    default CompletableFuture<@Nullable List<byte[]>> getParts(
            String key, long position, int length, IntFunction<List<byte[]>> memory) {
        return get(key, position, length)
                .<@Nullable List<byte[]>>thenApply(bytes -> {
                    if (bytes == null) {
                        return null;
                    }
                    List<byte[]> parts = memory.apply(bytes.length);
                    parts.forEach(ByteBuffer.wrap(bytes)::get);
                    return parts;
                });
    }

    /**
     * One page of the objects and folders directly below a prefix that ends with a slash.
     *
     * @param after only greater names are listed
     */
    CompletableFuture<Listing> list(String prefix, String after);

    /** Succeeds if there is no such object. */
    CompletableFuture<Void> delete(String key);

    /** The URL to which keys are relative, for messages. It ends with a slash. */
    String url();

    /** The URL, and the server if that is not part of it. Brokers compare their addresses. */
    default String address() {
        return url();
    }

    default void close() {}
}
