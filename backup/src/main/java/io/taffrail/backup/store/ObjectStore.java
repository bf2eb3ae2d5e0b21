package io.taffrail.backup.store;

import io.taffrail.backup.run.BackupException;
import java.io.IOException;
import java.nio.file.Path;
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

    /** Opens a {@code file:} or {@code s3:} URL, or an absolute path. */
    static ObjectStore open(String url, S3Options s3) {
        if (url.matches("(?s)[^/]*//([^/]*|[^/]*:.*)@.*")) {
            throw new BackupException(
                    "The target must not contain credentials. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY instead.");
        }
        if (url.matches("s3://[^/]+(/.*)?")) {
            return new S3Store(url, s3);
        }
        if (url.startsWith("file:///") || url.startsWith("/")) {
            return new DirectoryStore(Path.of(url.replaceFirst("^file://", "")));
        }
        throw new BackupException(
                "The target %s is invalid. Use file:///ABSOLUTE/PATH or s3://BUCKET/PREFIX.", url);
    }
}
