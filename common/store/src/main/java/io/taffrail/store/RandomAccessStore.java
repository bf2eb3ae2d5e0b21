package io.taffrail.store;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A store that also reads parts of objects and of listings. */
public interface RandomAccessStore extends ObjectStore {

    /**
     * @param names in ascending order, without the prefix; a name that ends with a slash is a
     *     folder
     * @param hasMore whether greater names may exist; never with an empty list
     */
    record Page(List<String> names, boolean hasMore) {}

    /** Null if there is no such object, and fewer bytes if it is too short. */
    byte @Nullable [] get(String key, long position, int length) throws IOException;

    /**
     * The first objects and folders directly below a prefix that ends with a slash.
     *
     * @param after only greater names are listed
     */
    Page listFolder(String prefix, String after) throws IOException;
}
