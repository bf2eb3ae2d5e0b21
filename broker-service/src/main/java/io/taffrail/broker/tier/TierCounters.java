package io.taffrail.broker.tier;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/** A broker's use of the object store since startup. Thread-safe. */
public final class TierCounters {
    /** A kind of request to the store. */
    public enum Request {
        PUT,
        GET,
        LIST,
        DELETE;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final AtomicLongArray requests = new AtomicLongArray(Request.values().length);
    private final AtomicLongArray errors = new AtomicLongArray(Request.values().length);
    private final AtomicLong uploadedBytes = new AtomicLong();
    private final AtomicLong downloadedBytes = new AtomicLong();
    private final AtomicLong unreadable = new AtomicLong();
    private volatile @Nullable Unreadable lastUnreadable;

    /** A read that has met a missing or corrupt object. */
    public record Unreadable(String message, long atNs) {}

    void onRequest(Request kind) {
        requests.incrementAndGet(kind.ordinal());
    }

    void onError(Request kind) {
        errors.incrementAndGet(kind.ordinal());
    }

    void onUploaded(long bytes) {
        uploadedBytes.addAndGet(bytes);
    }

    void onDownloaded(long bytes) {
        downloadedBytes.addAndGet(bytes);
    }

    void onUnreadable(Unreadable read) {
        lastUnreadable = read;
        unreadable.incrementAndGet();
    }

    public long requests(Request kind) {
        return requests.get(kind.ordinal());
    }

    public long errors(Request kind) {
        return errors.get(kind.ordinal());
    }

    public long uploadedBytes() {
        return uploadedBytes.get();
    }

    public long downloadedBytes() {
        return downloadedBytes.get();
    }

    /** The reads that failed because an object is missing or corrupt. */
    public long unreadable() {
        return unreadable.get();
    }

    public @Nullable Unreadable lastUnreadable() {
        return lastUnreadable;
    }
}
