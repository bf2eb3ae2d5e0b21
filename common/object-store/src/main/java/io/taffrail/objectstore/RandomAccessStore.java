package io.taffrail.objectstore;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A store that also reads parts of objects and of listings. */
public interface RandomAccessStore extends ObjectStore {

    /** Null if there is no such object, and fewer bytes if it is too short. */
    byte @Nullable [] get(String key, long position, int length) throws IOException;

    /**
     * The first objects and folders directly below a prefix that ends with a slash.
     *
     * @param after only greater names are listed
     */
    Listing listFolder(String prefix, String after) throws IOException;
}
