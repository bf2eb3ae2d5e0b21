package io.taffrail.broker;

import io.taffrail.broker.tier.Bucket;
import io.taffrail.objectstore.Listing;
import io.taffrail.objectstore.RandomAccessStore;
import io.taffrail.objectstore.StoreException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the blocking calls of a real store on threads. Each kind of work has its own, so that one
 * that hangs does not delay the others. A call fails at its deadline, but its thread is never
 * interrupted: it stays occupied until the store returns. Thread-safe.
 */
final class StoreBucket implements Bucket {

    /** Longer than the time limit of the S3 client, whose errors say more. */
    static final long DEADLINE_MS = 45_000;

    static final int DOWNLOADS_MAX = 32;
    private static final int UPLOADS_MAX = 16;
    private static final int CLEANUPS_MAX = 8;
    private static final int MARKS_MAX = 2;
    private static final long IDLE_THREAD_MS = 10_000;

    private final String url;
    private final String address;
    private final Supplier<RandomAccessStore> opener;
    private final long deadlineMs;
    private final ThreadPoolExecutor downloads = threads("download", DOWNLOADS_MAX);
    private final ThreadPoolExecutor uploads = threads("upload", UPLOADS_MAX);
    private final ThreadPoolExecutor cleanups = threads("cleanup", CLEANUPS_MAX);
    private final ThreadPoolExecutor marks = threads("mark", MARKS_MAX);
    private final ScheduledThreadPoolExecutor deadlines =
            new ScheduledThreadPoolExecutor(1, named("deadline"));

    /** The latest attempt to open the store. Calls share it until it has failed. */
    private @Nullable CompletableFuture<RandomAccessStore> opening;

    private interface Call<T extends @Nullable Object> {
        T run(RandomAccessStore store) throws IOException;
    }

    /**
     * @param opener may block and fail; the first call runs it
     */
    StoreBucket(String url, String address, Supplier<RandomAccessStore> opener, long deadlineMs) {
        this.url = url;
        this.address = address;
        this.opener = opener;
        this.deadlineMs = deadlineMs;
        deadlines.setRemoveOnCancelPolicy(true);
    }

    private static ThreadPoolExecutor threads(String name, int count) {
        var pool =
                new ThreadPoolExecutor(
                        count,
                        count,
                        IDLE_THREAD_MS,
                        TimeUnit.MILLISECONDS,
                        new LinkedBlockingQueue<>(),
                        named(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static ThreadFactory named(String name) {
        return Thread.ofPlatform().daemon().name("store-" + name + "-", 1).factory();
    }

    @Override
    public CompletableFuture<Void> put(String key, byte[] bytes, int length) {
        return call(
                        isMark(key) ? marks : uploads,
                        store -> {
                            store.put(key, bytes, length);
                            return key;
                        })
                .thenRun(() -> {});
    }

    /** Only uploads and new replicas read whole objects, and they must not wait for consumers. */
    @Override
    public CompletableFuture<byte @Nullable []> get(String key) {
        return this.<byte @Nullable []>call(uploads, store -> store.get(key));
    }

    @Override
    public CompletableFuture<byte @Nullable []> get(String key, long position, int length) {
        return this.<byte @Nullable []>call(downloads, store -> store.get(key, position, length));
    }

    @Override
    public CompletableFuture<@Nullable List<byte[]>> getParts(
            String key, long position, int length, IntFunction<List<byte[]>> memory) {
        return this.<@Nullable List<byte[]>>call(
                downloads, store -> store.getParts(key, position, length, memory));
    }

    @Override
    public CompletableFuture<Listing> list(String prefix, String after) {
        return call(isMark(prefix) ? marks : cleanups, store -> store.listFolder(prefix, after));
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return call(
                        isMark(key) ? marks : cleanups,
                        store -> {
                            store.delete(key);
                            return key;
                        })
                .thenRun(() -> {});
    }

    private static boolean isMark(String key) {
        return key.contains("/" + MARKS);
    }

    private <T extends @Nullable Object> CompletableFuture<T> call(
            ThreadPoolExecutor threads, Call<T> call) {
        var result = new CompletableFuture<T>();
        Runnable task = () -> run(call, result);
        try {
            Future<?> deadline =
                    deadlines.schedule(
                            () -> {
                                threads.remove(task);
                                result.completeExceptionally(
                                        new IOException(
                                                "no response within " + deadlineMs + " ms"));
                            },
                            deadlineMs,
                            TimeUnit.MILLISECONDS);
            var _ = result.whenComplete((_, _) -> deadline.cancel(false));
            threads.execute(task);
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new IOException("the broker is shutting down"));
        }
        return result;
    }

    private <T extends @Nullable Object> void run(Call<T> call, CompletableFuture<T> result) {
        try {
            RandomAccessStore store = store();
            if (!result.isDone()) {
                result.complete(call.run(store));
            }
        } catch (IOException | RuntimeException e) {
            // Without its cause, in which a server can repeat the access key.
            result.completeExceptionally(new IOException(reason(e)));
        }
    }

    private static String reason(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException
                        ? Objects.requireNonNullElse(failure.getCause(), failure)
                        : failure;
        // The message of many file system exceptions is only a path.
        boolean isSentence =
                cause instanceof StoreException || cause.getClass() == IOException.class;
        return isSentence ? String.valueOf(cause.getMessage()) : cause.toString();
    }

    private RandomAccessStore store() {
        CompletableFuture<RandomAccessStore> attempt;
        boolean isOpener = false;
        synchronized (this) {
            if (opening == null || opening.isCompletedExceptionally()) {
                opening = new CompletableFuture<>();
                isOpener = true;
            }
            attempt = opening;
        }
        if (isOpener) {
            var _ = attempt.completeAsync(opener, Runnable::run);
        }
        return attempt.join();
    }

    @Override
    public String url() {
        return url;
    }

    @Override
    public String address() {
        return address;
    }

    /** Does not wait for the store. Calls in progress still end by their deadline. */
    @Override
    public synchronized void close() {
        deadlines.shutdown();
        List.of(downloads, uploads, cleanups, marks).forEach(ThreadPoolExecutor::shutdown);
        if (opening != null) {
            var _ = opening.thenAccept(RandomAccessStore::close);
        }
    }
}
