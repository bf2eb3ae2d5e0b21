package io.taffrail.broker.partition;

import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Runs an action for many partitions, each on its own loop. Thread-safe. */
final class PartitionRounds {

    private PartitionRounds() {}

    /** Each loop runs its other tasks between two partitions. */
    static void oneAtATime(Collection<Partition> partitions, Consumer<Partition> action) {
        byLoop(partitions).forEach((loop, left) -> loop.execute(() -> next(loop, left, action)));
    }

    private static void next(Loop loop, Queue<Partition> left, Consumer<Partition> action) {
        Partition next = left.poll();
        if (next != null) {
            action.accept(next);
            loop.execute(() -> next(loop, left, action));
        }
    }

    /** Uses one task per loop. Completes when all are done. */
    static CompletableFuture<Void> atOnce(
            Collection<Partition> partitions, Consumer<Partition> action) {
        List<CompletableFuture<?>> rounds = new ArrayList<>();
        byLoop(partitions)
                .forEach((loop, ofLoop) -> {
                    var done = new CompletableFuture<Void>();
                    rounds.add(done);
                    loop.execute(() -> {
                        ofLoop.forEach(action);
                        done.complete(null);
                    });
                });
        return CompletableFuture.allOf(rounds.toArray(CompletableFuture<?>[]::new));
    }

    private static Map<Loop, Queue<Partition>> byLoop(Collection<Partition> partitions) {
        Map<Loop, Queue<Partition>> byLoop = new LinkedHashMap<>();
        partitions.forEach(
                each -> byLoop.computeIfAbsent(each.loop(), _ -> new ArrayDeque<>()).add(each));
        return byLoop;
    }
}
