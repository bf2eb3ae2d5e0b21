package io.taffrail.broker.partition;

import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches with schemas that this broker does not know. A client may have registered them a moment
 * ago, so each batch waits until all that is registered by now has been read. What comes in one
 * line with it waits behind it, and all others pass.
 *
 * <p>On the partition's loop.
 */
final class SchemaWaits {

    private final Loop loop;
    private final Supplier<CompletableFuture<Boolean>> registry;
    private final Consumer<List<PendingAppend>> onRead;
    private final BiConsumer<List<PendingAppend>, Rejected> onRefused;
    private final Map<Object, List<PendingAppend>> byLine = new HashMap<>();
    private @Nullable PendingAppend informed;

    /**
     * @param registry asked to read on; whether it could is known soon
     * @param onRead given what is to be judged again, in its order
     * @param onRefused given what cannot be judged now, and why
     */
    SchemaWaits(
            Loop loop,
            Supplier<CompletableFuture<Boolean>> registry,
            Consumer<List<PendingAppend>> onRead,
            BiConsumer<List<PendingAppend>, Rejected> onRefused) {
        this.loop = loop;
        this.registry = registry;
        this.onRead = onRead;
        this.onRefused = onRefused;
    }

    boolean isEmpty() {
        return byLine.isEmpty();
    }

    /** Whether all is known by which that append is judged now, so that a refusal is final. */
    boolean hasInformed(PendingAppend append) {
        return append == informed;
    }

    /** Those that may go on; the others wait for what came before them. */
    List<PendingAppend> letPass(List<PendingAppend> appends) {
        List<PendingAppend> passing = new ArrayList<>(appends.size());
        for (PendingAppend append : appends) {
            List<PendingAppend> before =
                    append.request().origin().isUnchecked()
                            ? byLine.get(append.request().line())
                            : null;
            (before == null ? passing : before).add(append);
        }
        return passing;
    }

    /** Keeps an append that the log has refused for schemas that are not known. */
    void hold(PendingAppend append) {
        Object line = append.request().line();
        List<PendingAppend> before = byLine.get(line);
        if (before != null) {
            before.add(append);
            return;
        }
        List<PendingAppend> waiting = new ArrayList<>();
        waiting.add(append);
        byLine.put(line, waiting);
        registry.get().thenAccept(isRead -> loop.execute(() -> onAnswer(line, waiting, isRead)));
    }

    private void onAnswer(Object line, List<PendingAppend> waiting, boolean isRead) {
        if (byLine.get(line) != waiting) {
            return;
        }
        byLine.remove(line);
        if (isRead) {
            // Those behind the first may have come after the end that was read up to.
            informed = waiting.getFirst();
            onRead.accept(waiting);
            informed = null;
        } else {
            onRefused.accept(
                    waiting,
                    new Rejected(
                            Rejection.LEADER_NOT_AVAILABLE,
                            "cannot validate the records' schemas, because the schema registry topic could not be read: retry"));
        }
    }

    /** This broker takes no appends any more. */
    void failAll(Rejected reason) {
        List<List<PendingAppend>> waiting = List.copyOf(byLine.values());
        byLine.clear();
        waiting.forEach(appends -> onRefused.accept(appends, reason));
    }
}
