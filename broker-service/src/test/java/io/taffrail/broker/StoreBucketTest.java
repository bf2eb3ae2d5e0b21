package io.taffrail.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.objectstore.DirectoryStore;
import io.taffrail.objectstore.RandomAccessStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class StoreBucketTest {

    private static final long NEVER_MS = 600_000;

    @TempDir private Path directory;
    private final CountDownLatch released = new CountDownLatch(1);
    private final AtomicInteger hung = new AtomicInteger();
    private StoreBucket bucket;

    /** A directory in which the calls for some keys hang, and then fail. */
    private RandomAccessStore hangingAt(Predicate<String> isHung) {
        var real = new DirectoryStore(directory);
        return (RandomAccessStore)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {RandomAccessStore.class},
                        (_, method, arguments) -> {
                            if (arguments != null && isHung.test((String) arguments[0])) {
                                hung.incrementAndGet();
                                released.await();
                                throw new IOException("released");
                            }
                            return method.invoke(real, arguments);
                        });
    }

    @AfterEach
    void close() {
        released.countDown();
        bucket.close();
    }

    @Test
    void hungDownloadsAreBoundedAndDelayNoUpload() {
        bucket =
                new StoreBucket(
                        "url/", "url/", () -> hangingAt(key -> key.endsWith("old")), NEVER_MS);
        var downloads = new ArrayList<CompletableFuture<?>>();
        for (int i = 0; i < 3 * StoreBucket.DOWNLOADS_MAX; i++) {
            downloads.add(bucket.get("c/topics/old", 0, 1));
        }

        bucket.put("c/topics/new", new byte[5], 3).join();

        assertThat(bucket.get("c/topics/new").join()).hasSize(3);
        assertThat(downloads).noneMatch(CompletableFuture::isDone);
        assertThat(hung).hasValueLessThanOrEqualTo(StoreBucket.DOWNLOADS_MAX);
    }

    @Test
    void marksAreRenewedWhileEverythingElseHangs() {
        bucket =
                new StoreBucket(
                        "url/", "url/", () -> hangingAt(key -> key.contains("topics")), NEVER_MS);
        for (int i = 0; i < 100; i++) {
            var _ =
                    List.of(
                            bucket.get("c/topics/a", 0, 1),
                            bucket.put("c/topics/a", new byte[1], 1),
                            bucket.delete("c/topics/a"));
        }

        bucket.put("c/brokers/1", new byte[0], 0).join();
        assertThat(bucket.list("c/brokers/", "").join().names()).containsExactly("1");
        bucket.delete("c/brokers/1").join();
    }

    @Test
    void runningAndWaitingCallsFailAtTheirDeadline() {
        bucket = new StoreBucket("url/", "url/", () -> hangingAt(_ -> true), 20);
        var calls = new ArrayList<CompletableFuture<?>>();
        for (int i = 0; i < 2 * StoreBucket.DOWNLOADS_MAX; i++) {
            calls.add(bucket.get("c/topics/a", 0, 1));
        }

        calls.forEach(call ->
                assertThatThrownBy(call::join).hasMessageContaining("no response within 20 ms"));
    }

    @Test
    void openingIsRepeatedUntilItSucceedsAndItsCauseIsDropped() {
        var attempts = new AtomicInteger();
        var isAvailable = new AtomicBoolean();
        bucket =
                new StoreBucket(
                        "url/",
                        "url/",
                        () -> {
                            attempts.incrementAndGet();
                            if (!isAvailable.get()) {
                                throw new IllegalStateException(
                                        "no credentials", new IOException("the-key"));
                            }
                            return new DirectoryStore(directory);
                        },
                        NEVER_MS);
        assertThat(attempts).hasValue(0);

        assertThatThrownBy(() -> bucket.get("c/a").join())
                .cause()
                .hasMessageContaining("no credentials")
                .hasNoCause();
        isAvailable.set(true);
        assertThat(bucket.get("c/a").join()).isNull();
        assertThat(bucket.get("c/a").join()).isNull();
        assertThat(attempts).hasValue(2);
    }

    @Test
    void aCallAfterCloseFails() {
        bucket = new StoreBucket("url/", "url/", () -> new DirectoryStore(directory), NEVER_MS);
        bucket.close();

        assertThatThrownBy(() -> bucket.delete("c/a").join()).hasMessageContaining("shutting down");
    }
}
