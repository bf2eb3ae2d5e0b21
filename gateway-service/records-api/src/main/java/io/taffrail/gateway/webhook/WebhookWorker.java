package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.AttemptOutcome;
import io.taffrail.gateway.delivery.DeliveryMemory;
import io.taffrail.gateway.delivery.DeliveryMemory.Priority;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.gateway.delivery.Dispatch;
import io.taffrail.gateway.delivery.Dispatcher;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.gateway.delivery.TargetDispatcher;
import io.taffrail.gateway.delivery.WebhookDelivery;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.webhook.WebhookStatus.State;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.runtime.Retries;
import io.taffrail.protocol.wire.GatewayNoticesResponse.Notice;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects one webhook's {@link Dispatch} to its queue and its endpoints. Its thread owns the
 * state, and other threads post their results to it.
 */
final class WebhookWorker {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookWorker.class);

    private static final long START_WITHIN_MS =
            DeliverySource.LOCK_MS - WebhookSender.TIMEOUT_MS - 5_000;

    private static final long TICK_MS = 250;
    private static final long WATCH_MS = 5_000;
    private static final long STOP_WAIT_MS = 2_000;

    private static final int UNSETTLED_MAX = 1_000;

    final QueueServices services;
    final Conditions conditions;
    final WorkQueue queue;
    final Settlements settlements;
    final FailingRecords failing;
    private final Webhook webhook;
    private final Outlet outlet;
    private final Dispatch dispatcher;
    private final DeliveryMemory.Account memory;
    private final DeliverySource source;
    private final BlockingQueue<Runnable> mailbox = new LinkedBlockingQueue<>();

    private final Set<Thread> requests = new HashSet<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** A request in flight must not report them as failing again. */
    private final Set<WebhookRecordId> skipped = ConcurrentHashMap.newKeySet();

    private CompletableFuture<?> records = CompletableFuture.completedFuture(null);
    private boolean isReceiving;
    private boolean isPausing;

    private long nextReceiveMs = Long.MIN_VALUE;
    private volatile boolean isStopped;
    private volatile boolean isCancelling;
    private volatile boolean isSlowed;
    private volatile @Nullable String endpointProblem;
    private volatile @Nullable String queueProblem;

    /**
     * @param topicId null while the topic is missing
     * @param failing that of its predecessor, whose records still wait for their retries
     */
    WebhookWorker(
            Webhook webhook,
            WebhookServices shared,
            WorkQueue queue,
            Conditions conditions,
            Outlet outlet,
            @Nullable UUID topicId,
            FailingRecords failing) {
        this.failing = failing;
        this.webhook = webhook;
        this.services = shared.queues();
        this.conditions = conditions;
        this.outlet = outlet;
        this.queue = queue;
        this.memory = shared.memory().open();
        this.settlements = new Settlements(queue);
        this.dispatcher =
                outlet.targets instanceof Targets targets
                        ? new TargetDispatcher(
                                webhook.concurrency(),
                                START_WITHIN_MS,
                                memory,
                                new TargetPorts(
                                        this,
                                        outlet,
                                        targets,
                                        Objects.requireNonNullElse(topicId, new UUID(0, 0))))
                        : new Dispatcher(
                                webhook.concurrency(),
                                START_WITHIN_MS,
                                WebhookSender.TIMEOUT_MS,
                                memory,
                                new Ports());
        this.source = new DeliverySource(this, webhook, memory, outlet);
    }

    void start() {
        Thread.ofVirtual().name("webhook").start(this::run);
    }

    /** Like {@link #retire}, but cancels the requests that do not finish soon. */
    CompletableFuture<Void> stop() {
        isCancelling = true;
        return retire();
    }

    /**
     * Stops sending new requests. Completes when the worker has released its records. Thread-safe.
     */
    CompletableFuture<Void> retire() {
        isStopped = true;
        mailbox.add(() -> {});
        return ended;
    }

    /** Thread-safe. */
    WebhookStatus status() {
        WebhookStatus blocking = conditions.blockingStatus();
        if (blocking != null && blocking.state() == State.BLOCKED) {
            return blocking;
        }
        if (blocking == null
                && outlet.targets != null
                && outlet.targets.table.obstacle() instanceof String why) {
            return new WebhookStatus(State.BLOCKED, why);
        }
        State state = blocking != null ? State.PAUSED : isSlowed ? State.PROBING : State.ACTIVE;
        String ofQueue = queueProblem;
        return new WebhookStatus(
                state,
                ofQueue != null ? ofQueue : endpointProblem,
                failing.oldest(services.clock().nowMs()));
    }

    /** Thread-safe. */
    void onSkipped(WebhookRecordId record) {
        if (!webhook.hasTargets()) {
            skipped.add(record);
            failing.onFinished(record);
        }
    }

    /** Thread-safe. A paused webhook has none, even if it is blocked too. */
    Optional<Notice> notice() {
        return conditions.isPaused()
                ? Optional.empty()
                : status().notice(webhook.id(), services.clock().nowMs());
    }

    private void run() {
        try {
            while (!isStopped) {
                try {
                    step();
                } catch (RuntimeException e) {
                    LOG.error("{} failed, and will retry", webhook, e);
                    nextReceiveMs = services.monotonicMs() + WATCH_MS;
                }
                long nowMs = services.monotonicMs();
                long dueMs = dispatcher.notBeforeMs();
                handleResults(dueMs >= nowMs ? Math.min(TICK_MS, dueMs - nowMs + 1) : TICK_MS);
            }
            shutDown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            memory.close();
            var _ =
                    settlements
                            .idle()
                            .thenCompose(_ -> source.close())
                            .thenRun(() -> ended.complete(null));
        }
    }

    private void handleResults(long waitMs) throws InterruptedException {
        for (Runnable next = mailbox.poll(waitMs, TimeUnit.MILLISECONDS);
                next != null;
                next = mailbox.poll()) {
            next.run();
        }
    }

    private void step() {
        if (isPausing || conditions.blockingStatus() != null) {
            dispatcher.returnWaiting();
            return;
        }
        if (conditions.isOverQuota()) {
            dispatcher.returnExpiring();
            return;
        }
        dispatcher.dispatch();
        int wanted = dispatcher.wanted();
        if (wanted > 0
                && !isReceiving
                && records.isDone()
                && services.monotonicMs() >= nextReceiveMs
                && settlements.waitingCount() < UNSETTLED_MAX
                && source.hasRoom(dispatcher.priority())) {
            receive(wanted, dispatcher.priority());
        }
    }

    private void receive(int wanted, Priority priority) {
        isReceiving = true;
        Thread.startVirtualThread(() -> {
            CallResult<List<WebhookDelivery>> result = tryToReceive(wanted, priority);
            mailbox.add(() -> onReceived(result));
        });
    }

    private CallResult<List<WebhookDelivery>> tryToReceive(int wanted, Priority priority) {
        try {
            return source.receive(wanted, priority);
        } catch (InterruptedException | RuntimeException e) {
            LOG.error("{} could not read its records", webhook, e);
            return CallResult.failure(
                    ErrorCode.UNKNOWN_SERVER_ERROR, "internal error in the gateway; see its log");
        }
    }

    private void onReceived(CallResult<List<WebhookDelivery>> result) {
        isReceiving = false;
        queueProblem =
                result instanceof CallResult.Failure<?>(Rejection why) ? why.message() : null;
        if (!(result
                instanceof
                CallResult.Success<List<WebhookDelivery>>(List<WebhookDelivery> deliveries))) {
            boolean isBlocked = outlet.targets != null && outlet.targets.table.obstacle() != null;
            nextReceiveMs = services.monotonicMs() + (isBlocked ? WATCH_MS : TICK_MS);
        } else if (!deliveries.isEmpty()) {
            dispatcher.add(deliveries);
        } else if (!isStopped && !source.hasOmitted()) {
            records = queue.awaitRecords(WATCH_MS);
            var _ = records.thenRun(() -> mailbox.add(() -> {}));
        }
    }

    private void onFinished(Attempt attempt) {
        isSlowed = dispatcher.isSlowed();
        endpointProblem = attempt.outcome() == AttemptOutcome.DELIVERED ? null : describe(attempt);
        if (attempt.outcome() == AttemptOutcome.GONE && !isPausing && !isStopped) {
            pause();
        }
    }

    private String describe(Attempt failed) {
        WebhookRecordId record = failed.record();
        if (isSlowed && failed.outcome() != AttemptOutcome.GONE) {
            return failed.problem() + " (all requests are slowed down)";
        }
        return record == null
                ? failed.problem()
                : "%s (partition %d, offset %d)"
                        .formatted(failed.problem(), record.partition(), record.offset());
    }

    /** If this fails, the next request gets 410 again. */
    private void pause() {
        LOG.warn("pausing {}: its endpoint returned status 410", webhook);
        isPausing = true;
        var _ =
                services.cluster()
                        .admin(Access.unrestricted(webhook.creator()))
                        .alterConfigs(
                                ConfigResource.group(webhook.id().group()),
                                List.of(new ConfigChange(ShareConfigs.PAUSED, "true")))
                        .thenCompose(_ ->
                                services.metadata()
                                        .await(
                                                _ -> conditions.blockingStatus() != null,
                                                STOP_WAIT_MS))
                        .whenComplete((_, _) -> mailbox.add(() -> isPausing = false));
    }

    /** Lets requests finish, and returns all other records without counting an attempt. */
    private void shutDown() throws InterruptedException {
        records.cancel(false);
        long startMs = services.monotonicMs();
        while (isReceiving) {
            handleResults(TICK_MS);
        }
        dispatcher.returnWaiting();
        while (!requests.isEmpty()
                && services.monotonicMs() - startMs
                        < (isCancelling ? STOP_WAIT_MS : WebhookSender.TIMEOUT_MS)) {
            handleResults(TICK_MS);
        }
        requests.forEach(Thread::interrupt);
        dispatcher.returnInFlight();
    }

    /** Runs the task on the worker's thread. Thread-safe. */
    void post(Runnable task) {
        mailbox.add(task);
    }

    /** Runs the request on a new thread, and passes its result on the worker's. */
    Thread request(Message message, Supplier<Attempt> send, Consumer<Attempt> onResult) {
        conditions.countSent(message.body().length);
        Thread request =
                Thread.startVirtualThread(() -> {
                    Thread thread = Thread.currentThread();
                    Attempt attempt = send.get();
                    post(() -> {
                        requests.remove(thread);
                        onResult.accept(attempt);
                    });
                });
        requests.add(request);
        return request;
    }

    private final class Ports implements Dispatcher.Ports {

        private final UrlTemplate url = new UrlTemplate(webhook.url());

        @Override
        public long nowMs() {
            return services.monotonicMs();
        }

        @Override
        public Retries retries() {
            return conditions.retries();
        }

        @Override
        public double rateLimit() {
            return conditions.rateLimit();
        }

        @Override
        public void send(Message message, Consumer<Attempt> onResult) {
            request(
                    message,
                    () ->
                            outlet.send(
                                    url, conditions.secrets(), webhook.format().headers(), message),
                    onResult.andThen(WebhookWorker.this::onFinished));
        }

        @Override
        public void onAttempt(WebhookDelivery delivery, Attempt attempt, boolean isLast) {
            outlet.log.onAttempt(delivery.record(), null, attempt);
            if (isLast && attempt.outcome() != AttemptOutcome.DELIVERED) {
                outlet.log.onDeadLettered(delivery.record(), null, attempt.problem());
            }
            if (isLast || skipped.remove(delivery.record())) {
                failing.onFinished(delivery.record());
            } else {
                failing.onFailure(
                        delivery.record(),
                        delivery.job().deliveryCount(),
                        retries(),
                        attempt.problem(),
                        services.clock().nowMs());
            }
        }

        @Override
        public void settle(Job job, Settlement verdict, @Nullable String reason) {
            settlements.add(job.receipt(), verdict, reason);
        }
    }
}
