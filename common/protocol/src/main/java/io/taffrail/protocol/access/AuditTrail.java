package io.taffrail.protocol.access;

import io.taffrail.kernel.access.AccessChange.Audit;
import io.taffrail.kernel.access.Caller;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.wire.ChangeAccessRequest;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;
import io.taffrail.protocol.wire.Requester;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records operations that change no metadata: in the node's log at once, and in the cluster's
 * history, in order, as soon as a controller accepts them. Thread-safe.
 */
public final class AuditTrail {

    private static final Logger LOG = LoggerFactory.getLogger(AuditTrail.class);
    private static final int WAITING_MAX = 10_000;
    private static final int ATTEMPTS_MAX = 600;
    private static final int TIMEOUT_MS = 10_000;
    private static final long RETRY_MS = 1_000;

    private record Entry(Caller caller, Audit audit) {}

    private final BiFunction<Caller, Audit, CompletableFuture<Boolean>> controller;
    private final Executor executor;
    private final Executor retryExecutor;
    private final Queue<Entry> waiting = new ArrayDeque<>();

    /**
     * @param controller returns a future that reports whether the entry was stored
     */
    public AuditTrail(BiFunction<Caller, Audit, CompletableFuture<Boolean>> controller) {
        this(
                controller,
                ForkJoinPool.commonPool(),
                CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS));
    }

    AuditTrail(
            BiFunction<Caller, Audit, CompletableFuture<Boolean>> controller,
            Executor executor,
            Executor retryExecutor) {
        this.controller = controller;
        this.executor = executor;
        this.retryExecutor = retryExecutor;
    }

    public static AuditTrail through(ControllerLink link) {
        return new AuditTrail(
                (caller, audit) ->
                        link.sendFor(
                                        new Requester(caller, ""),
                                        new ChangeAccessRequest(audit),
                                        NodeClient.HIGHEST_COMMON,
                                        TIMEOUT_MS,
                                        ChangeApiKeyResponse.class)
                                .thenApply(response -> response.errorCode() == 0),
                link.executor(),
                task -> link.executor().schedule(RETRY_MS, task));
    }

    public void record(Caller caller, Audit audit) {
        log(caller, audit);
        var entry = new Entry(caller, audit);
        synchronized (waiting) {
            if (waiting.size() >= WAITING_MAX) {
                LOG.warn(
                        "{} is missing from the history: {} entries are already waiting for a controller",
                        audit.kind(),
                        WAITING_MAX);
                return;
            }
            waiting.add(entry);
            if (waiting.size() > 1) {
                return;
            }
        }
        send(entry, 1);
    }

    static void log(Caller caller, Audit audit) {
        String line =
                "%s %s %s by %s from %s %s"
                        .formatted(
                                audit.kind(),
                                audit.resourceType(),
                                audit.resourceName(),
                                caller.principal(),
                                caller.host(),
                                audit.details());
        // A group's name can contain a line break.
        LOG.info("audit: {}", line.replaceAll("\\p{Cntrl}", "?"));
    }

    private void send(Entry entry, int attempt) {
        var _ =
                CompletableFuture.completedFuture(entry)
                        .thenCompose(each -> controller.apply(each.caller(), each.audit()))
                        .exceptionally(_ -> false)
                        .thenAcceptAsync(
                                isStored -> {
                                    if (!isStored && attempt < ATTEMPTS_MAX) {
                                        retryExecutor.execute(() -> send(entry, attempt + 1));
                                        return;
                                    }
                                    if (!isStored) {
                                        LOG.warn(
                                                "{} is missing from the history: no controller accepted it",
                                                entry.audit().kind());
                                    }
                                    sendNext();
                                },
                                executor);
    }

    private void sendNext() {
        Entry next;
        synchronized (waiting) {
            waiting.remove();
            next = waiting.peek();
        }
        if (next != null) {
            send(next, 1);
        }
    }
}
