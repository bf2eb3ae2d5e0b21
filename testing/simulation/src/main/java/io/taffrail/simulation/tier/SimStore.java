package io.taffrail.simulation.tier;

import io.taffrail.broker.tier.Bucket;
import io.taffrail.objectstore.Listing;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.Violation;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An object store with delays, errors, outages and lost responses. A request that has failed can
 * take effect later, also after its process has died.
 */
final class SimStore {
    private static final long DEADLINE_MS = 1_000;
    private static final long LATE_MS_MAX = 4_000;

    private final Stage stage;
    private final String url;
    private final Random random;
    private final NavigableMap<String, byte[]> objects = new TreeMap<>();
    private final Set<String> written = new HashSet<>();
    private final Set<Integer> cutOff = new HashSet<>();
    private final int pageNames;
    private long delayMsMax = 2;
    private int failurePercent;
    private Consumer<String> onDeleted = _ -> {};
    private IntConsumer onStep = _ -> {};

    SimStore(Stage stage, String url) {
        this.stage = stage;
        this.url = url;
        this.random = new Random(stage.random.nextLong());
        this.pageNames = stage.anyOf(2, 7, 1_000);
    }

    NavigableMap<String, byte[]> objects() {
        return objects;
    }

    /** The keys that start with the prefix. */
    Set<String> keys(String prefix) {
        return objects.subMap(prefix, prefix + Character.MAX_VALUE).keySet();
    }

    void onDeleted(Consumer<String> listener) {
        onDeleted = listener;
    }

    /** The listener receives the broker whose request for a topic has just taken effect. */
    void onStep(IntConsumer listener) {
        onStep = listener;
    }

    void degrade() {
        delayMsMax = stage.anyOf(2, 20, 150);
        failurePercent = stage.anyOf(0, 1, 3, 10);
    }

    void cutOff(int node) {
        cutOff.add(node);
    }

    void reconnect() {
        cutOff.clear();
    }

    void heal() {
        reconnect();
        delayMsMax = 2;
        failurePercent = 0;
    }

    Bucket connect(int node, SimProcess process) {
        return new Connection(node, process);
    }

    private Listing list(String prefix, String after) {
        List<String> names =
                keys(prefix).stream()
                        .map(key -> key.substring(prefix.length()))
                        .map(name ->
                                name.contains("/")
                                        ? name.substring(0, name.indexOf('/') + 1)
                                        : name)
                        .filter(name -> name.compareTo(after) > 0)
                        .distinct()
                        .limit(pageNames)
                        .toList();
        return new Listing(names, names.size() == pageNames);
    }

    private final class Connection implements Bucket {
        private final int node;
        private final SimProcess process;

        Connection(int node, SimProcess process) {
            this.node = node;
            this.process = process;
        }

        @Override
        public CompletableFuture<Void> put(String key, byte[] bytes, int length) {
            if (!written.add(key)) {
                stage.world.scheduler().fail(new Violation("broker %d overwrites %s", node, key));
            }
            return call("put", key, () -> objects.put(key, Arrays.copyOf(bytes, length)))
                    .thenRun(() -> {});
        }

        @Override
        public CompletableFuture<byte @Nullable []> get(String key) {
            return get(key, 0, Integer.MAX_VALUE);
        }

        @Override
        public CompletableFuture<byte @Nullable []> get(String key, long position, int length) {
            return this.<byte @Nullable []>call(
                    "get",
                    key,
                    () -> {
                        byte[] bytes = objects.get(key);
                        return bytes == null
                                ? null
                                : Arrays.copyOfRange(
                                        bytes,
                                        (int) position,
                                        (int) Math.min(bytes.length, position + length));
                    });
        }

        @Override
        public CompletableFuture<Listing> list(String prefix, String after) {
            return call("list", prefix, () -> SimStore.this.list(prefix, after));
        }

        @Override
        public CompletableFuture<Void> delete(String key) {
            return call(
                            "delete",
                            key,
                            () -> {
                                objects.remove(key);
                                onDeleted.accept(key);
                                return key;
                            })
                    .thenRun(() -> {});
        }

        @Override
        public String url() {
            return url;
        }

        private <T extends @Nullable Object> CompletableFuture<T> call(
                String kind, String key, Supplier<T> effect) {
            var response = new CompletableFuture<T>();
            SimScheduler scheduler = stage.world.scheduler();
            boolean isOfTopic = key.contains("/topics/") && !key.endsWith("/topics/");
            if (!cutOff.contains(node) && random.nextInt(100) >= failurePercent) {
                scheduler.after(
                        delayNs(delayMsMax),
                        () -> {
                            T result = effect.get();
                            process.after(delayNs(delayMsMax), () -> response.complete(result));
                            if (isOfTopic) {
                                stage.note("broker " + node + " " + kind, key);
                                onStep.accept(node);
                            }
                        });
                return response;
            }
            process.after(
                    delayNs(random.nextBoolean() ? delayMsMax : DEADLINE_MS),
                    () ->
                            response.completeExceptionally(
                                    new IOException("the simulated store fails")));
            if (!cutOff.contains(node) && random.nextInt(3) > 0) {
                scheduler.after(
                        delayNs(random.nextBoolean() ? delayMsMax : LATE_MS_MAX),
                        () -> {
                            if (isOfTopic && kind.equals("put") && response.isDone()) {
                                stage.mark(TierPath.LATE_WRITE);
                            }
                            var _ = effect.get();
                        });
                // The run must not end before it.
                stage.between(LATE_MS_MAX, LATE_MS_MAX + 1, () -> {});
            }
            return response;
        }

        private long delayNs(long msMax) {
            return 1 + random.nextLong(msMax * Stage.MS);
        }
    }
}
