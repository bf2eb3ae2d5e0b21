package io.taffrail.broker.partition;

import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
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
 * Holds batches whose schemas this broker does not know. A client may just have registered them, so
 * each batch waits until the registry has been read up to its current end. Later batches of the
 * same producer wait behind it, and all others proceed.
 *
 * <p>Confined to the partition's loop.
 */
final class SchemaWaits {

    private final Loop loop;
    private final Supplier<CompletableFuture<Boolean>> registry;
    private final Consumer<List<PendingAppend>> onRead;
    private final BiConsumer<List<PendingAppend>, Rejected> onRefused;
    private final Map<Object, List<PendingAppend>> byLine = new HashMap<>();
    private @Nullable PendingAppend informed;

    /**
     * @param registry catches up with the registry; completes promptly with whether it succeeded
     * @param onRead receives the appends to validate again, in order
     * @param onRefused receives the appends that cannot be validated now, and the reason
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

    /** Whether the registry has been read for this append, so that a rejection is final. */
    boolean hasInformed(PendingAppend append) {
        return append == informed;
    }

    /** Returns the appends that may proceed; the others are queued behind earlier ones. */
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

    /** Holds an append that the log rejected for an unknown schema. */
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
            // Appends after the first may have arrived after the registry's end offset was
            // determined.
            informed = waiting.getFirst();
            onRead.accept(waiting);
            informed = null;
        } else {
            onRefused.accept(
                    waiting,
                    new Rejected(
                            ErrorCode.LEADER_NOT_AVAILABLE,
                            "cannot validate the records' schemas, because the schema registry topic could not be read: retry"));
        }
    }

    /** Fails all held appends, because this broker no longer accepts appends. */
    void failAll(Rejected reason) {
        List<List<PendingAppend>> waiting = List.copyOf(byLine.values());
        byLine.clear();
        waiting.forEach(appends -> onRefused.accept(appends, reason));
    }
}
