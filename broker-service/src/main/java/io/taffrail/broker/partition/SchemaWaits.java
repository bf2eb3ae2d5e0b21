package io.taffrail.broker.partition;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.kernel.fault.ErrorCode;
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
    private final BiConsumer<List<PendingAppend>, Rejection> onRejected;
    private final Map<Object, List<PendingAppend>> byOrderingKey = new HashMap<>();
    private @Nullable PendingAppend refreshedFor;

    /**
     * @param registry catches up with the registry; completes promptly with whether it succeeded
     * @param onRead receives the appends to validate again, in order
     * @param onRejected receives the appends that cannot be validated now, and the reason
     */
    SchemaWaits(
            Loop loop,
            Supplier<CompletableFuture<Boolean>> registry,
            Consumer<List<PendingAppend>> onRead,
            BiConsumer<List<PendingAppend>, Rejection> onRejected) {
        this.loop = loop;
        this.registry = registry;
        this.onRead = onRead;
        this.onRejected = onRejected;
    }

    boolean isEmpty() {
        return byOrderingKey.isEmpty();
    }

    /** Whether the registry has been read for this append, so that a rejection is final. */
    boolean isRefreshedFor(PendingAppend append) {
        return append == refreshedFor;
    }

    /** Returns the appends that may proceed; the others are queued behind earlier ones. */
    List<PendingAppend> filterReady(List<PendingAppend> appends) {
        List<PendingAppend> passing = new ArrayList<>(appends.size());
        for (PendingAppend append : appends) {
            List<PendingAppend> before =
                    append.request().origin().isUnchecked()
                            ? byOrderingKey.get(append.request().orderingKey())
                            : null;
            (before == null ? passing : before).add(append);
        }
        return passing;
    }

    /** Holds an append that the log rejected for an unknown schema. */
    void hold(PendingAppend append) {
        Object orderingKey = append.request().orderingKey();
        List<PendingAppend> before = byOrderingKey.get(orderingKey);
        if (before != null) {
            before.add(append);
            return;
        }
        List<PendingAppend> waiting = new ArrayList<>();
        waiting.add(append);
        byOrderingKey.put(orderingKey, waiting);
        registry.get()
                .thenAccept(isRead -> loop.execute(() -> onCaughtUp(orderingKey, waiting, isRead)));
    }

    /** Without a new epoch, the next transaction would include the batches of an aborted one. */
    void onMarker(long producerId, AppendOrigin origin) {
        List<PendingAppend> overtaken =
                origin == AppendOrigin.MARKER ? byOrderingKey.remove(producerId) : null;
        if (overtaken != null) {
            onRejected.accept(
                    overtaken,
                    new Rejection(
                            ErrorCode.LEADER_NOT_AVAILABLE,
                            "a transaction of the producer ended while the batch waited for its schemas: retry it"));
        }
    }

    private void onCaughtUp(Object orderingKey, List<PendingAppend> waiting, boolean isRead) {
        if (byOrderingKey.get(orderingKey) != waiting) {
            return;
        }
        byOrderingKey.remove(orderingKey);
        if (isRead) {
            // Appends after the first may have arrived after the registry's end offset was
            // determined.
            refreshedFor = waiting.getFirst();
            onRead.accept(waiting);
            refreshedFor = null;
        } else {
            onRejected.accept(
                    waiting,
                    new Rejection(
                            ErrorCode.LEADER_NOT_AVAILABLE,
                            "cannot validate the records' schemas, because the schema registry topic could not be read: retry"));
        }
    }

    /** Fails all held appends, because this broker no longer accepts appends. */
    void failAll(Rejection reason) {
        List<List<PendingAppend>> waiting = List.copyOf(byOrderingKey.values());
        byOrderingKey.clear();
        waiting.forEach(appends -> onRejected.accept(appends, reason));
    }
}
