package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.LoneBroker;
import io.taffrail.broker.partition.PendingFetches;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A watch on a partition whose log the test appends to. */
class FetchWatchTest {

    @TempDir Path root;

    private final AtomicInteger told = new AtomicInteger();
    private final FetchWatch watch = new FetchWatch(told::incrementAndGet);
    private LoneBroker broker;

    @BeforeEach
    void open() throws IOException {
        broker = new LoneBroker(root.resolve("here"));
    }

    @Test
    void aWatchFiresOnlyForTheNextGrowth() {
        watch.register(place());
        assertThat(told).as("before it grows").hasValue(0);
        broker.append(1);
        broker.append(1);
        assertThat(told).hasValue(1);
    }

    @Test
    void aWatchCanBeRegisteredAgainAfterItFired() {
        watch.register(place());
        broker.append(1);
        watch.register(place());
        broker.append(1);
        assertThat(told).hasValue(2);
    }

    @Test
    void aRegisteredWatchIsNotRegisteredTwice() {
        watch.register(place());
        watch.register(place());
        broker.append(1);
        assertThat(told).hasValue(1);
    }

    @Test
    void anUnregisteredWatchDoesNotFireAndCanBeRegisteredAgain() {
        watch.register(place());
        watch.unregister();
        broker.append(1);
        assertThat(told).as("after it left").hasValue(0);
        watch.register(place());
        broker.append(1);
        assertThat(told).as("after it came back").hasValue(1);
    }

    @Test
    void unregisteringRemovesOnlyThatWatch() {
        var bystander = new FetchWatch(told::incrementAndGet);
        bystander.register(place());
        watch.register(place());
        watch.unregister();
        watch.unregister();
        broker.append(1);
        assertThat(told).hasValue(1);
    }

    @Test
    void aWatchCanBeRegisteredAgainBeforeItsCallbackRuns() throws IOException {
        var elsewhere = new LoneBroker(root.resolve("elsewhere"));
        var moving = new AtomicReference<FetchWatch>();
        moving.set(
                new FetchWatch(() -> {
                    if (told.incrementAndGet() == 1) {
                        moving.get().register(elsewhere.partition().pendingReplicaFetches());
                    }
                }));
        moving.get().register(place());
        broker.append(1);
        assertThat(told).hasValue(1);
        elsewhere.append(1);
        assertThat(told).as("a request that came with the news waits elsewhere").hasValue(2);
    }

    private PendingFetches place() {
        return broker.partition().pendingReplicaFetches();
    }
}
