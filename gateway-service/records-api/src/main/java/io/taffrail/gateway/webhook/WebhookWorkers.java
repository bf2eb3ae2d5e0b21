package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.DeliveryMemory;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.wire.GatewayNoticesResponse.Notice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a worker for each webhook whose group this gateway coordinates. Ownership needs no fencing:
 * while two gateways overlap, the queue's locks keep them from sending the same record.
 * Thread-safe.
 */
public final class WebhookWorkers implements AutoCloseable {

    private static final int TESTS_MAX = 32;
    private static final long STOP_WAIT_MS = 4_000;

    /**
     * A change to any of these restarts the worker. The worker picks up changes to secrets and
     * settings itself.
     */
    private record Assignment(
            String url, long authorizedMs, @Nullable UUID topicId, long erasure) {}

    /**
     * @param targetSet the secret that its targets are stored with, or null
     */
    private record Running(
            Assignment assignment,
            Webhook.@Nullable Secret targetSet,
            WebhookWorker worker,
            Outlet outlet) {}

    private final WebhookServices services;
    private final TargetAttempts targetAttempts;
    private final Map<Webhook.Id, Running> running = new HashMap<>();
    private final Map<Running, Webhook.Id> stopping = new ConcurrentHashMap<>();
    private final Semaphore tests = new Semaphore(TESTS_MAX);
    private final Set<List<Object>> testsInFlight = ConcurrentHashMap.newKeySet();
    private final Object senderLock = new Object();
    private volatile @Nullable WebhookSender sender;
    private MetadataImage followed = MetadataImage.EMPTY;
    private boolean isClosed;

    public WebhookWorkers(WebhookServices services) {
        this.services = services;
        this.targetAttempts = new TargetAttempts(services.targetMemory().bytesMax() / 4);
    }

    public WebhookServices services() {
        return services;
    }

    /** The gateway that delivers the webhook, or {@link PartitionImage#NO_COORDINATOR}. */
    public static int owner(Webhook.Id id, MetadataImage image) {
        PartitionImage coordinatorPartition = CoordinatorPartitioner.partitionOf(id.group(), image);
        return coordinatorPartition == null
                ? PartitionImage.NO_COORDINATOR
                : coordinatorPartition.coordinator();
    }

    /** Starts and stops workers to match the current metadata. It does not block. */
    public synchronized void follow() {
        MetadataImage image = services.queues().metadata().image();
        if (isClosed
                || image == followed
                || !(services.queues().directory()
                        instanceof
                        CallResult.Success<WorkQueue.Directory>(WorkQueue.Directory queues))) {
            return;
        }
        followed = image;
        Map<Webhook.Id, Running> before = new HashMap<>(running);
        running.clear();
        for (Webhook webhook : image.access().webhooks().values()) {
            if (owner(webhook.id(), image) != services.nodeId()) {
                continue;
            }
            TopicImage topic = image.topic(webhook.id().topic());
            var assignment =
                    new Assignment(
                            webhook.url(),
                            webhook.authorizedMs(),
                            topic == null ? null : topic.id(),
                            topic == null ? 0 : image.erasures().hiddenSequence(topic.id()));
            Running known = before.get(webhook.id());
            if (known != null && known.assignment.equals(assignment)) {
                running.put(webhook.id(), known);
                before.remove(webhook.id());
            } else {
                running.put(webhook.id(), start(webhook, assignment, queues, known));
            }
        }
        before.forEach(this::retire);
    }

    /** Replaces a worker that is slowed down, because a new one starts at the usual rate. */
    public synchronized void endSlowdown(Webhook.Id id) {
        follow();
        if (running.get(id) instanceof Running old
                && old.worker.status().state() == WebhookStatus.State.PROBING
                && followed.access().webhooks().get(id) instanceof Webhook webhook
                && services.queues().directory()
                        instanceof CallResult.Success<WorkQueue.Directory>(var queues)) {
            running.put(id, start(webhook, old.assignment, queues, old));
            retire(id, old);
        }
    }

    private Running start(
            Webhook webhook,
            Assignment assignment,
            WorkQueue.Directory queues,
            @Nullable Running before) {
        Webhook.Id id = webhook.id();
        // Conditions checks the permissions. A record that was sent is settled even without them.
        WorkQueue queue = queues.of(id.topic(), id.group(), Access.unrestricted(webhook.creator()));
        Webhook.Secret targetSet = webhook.hasTargets() ? webhook.secrets().getFirst() : null;
        boolean hasSameTopic =
                before != null && Objects.equals(before.assignment.topicId, assignment.topicId);
        if (before != null && !hasSameTopic) {
            before.outlet.log.abandon();
        }
        Outlet outlet =
                before != null && hasSameTopic && Objects.equals(before.targetSet, targetSet)
                        ? before.outlet
                        : new Outlet(
                                webhook,
                                services,
                                queue,
                                this::sender,
                                targetAttempts,
                                before == null ? null : before.outlet);
        var conditions =
                new Conditions(
                        webhook,
                        services.queues().metadata()::image,
                        services.permissions(),
                        services.unauthenticated(),
                        services.targets());
        // A failure can quote an erased record.
        FailingRecords failing =
                before != null
                                && outlet == before.outlet
                                && before.assignment.erasure == assignment.erasure
                        ? before.worker.failing
                        : new FailingRecords();
        var worker =
                new WebhookWorker(
                        webhook, services, queue, conditions, outlet, assignment.topicId, failing);
        worker.start();
        return new Running(assignment, targetSet, worker, outlet);
    }

    private void retire(Webhook.Id id, Running old) {
        boolean isOutletKept =
                running.get(id) instanceof Running next && next != old && next.outlet == old.outlet;
        // An endpoint's response can quote an erased record, also that of a request in flight.
        Runnable forget =
                running.get(id) instanceof Running next
                                && next.assignment.erasure != old.assignment.erasure
                        ? next.outlet::forgetAttempts
                        : () -> {};
        forget.run();
        stopping.put(old, id);
        var _ =
                old.worker
                        .retire()
                        .thenRun(forget)
                        .thenRunAsync(
                                isOutletKept ? () -> {} : old.outlet::close,
                                Thread::startVirtualThread)
                        .whenComplete((_, _) -> stopping.remove(old));
    }

    /** Created by the first request, so that a gateway without webhooks does not load it. */
    private WebhookSender sender() {
        WebhookSender known = sender;
        if (known != null) {
            return known;
        }
        synchronized (senderLock) {
            known = sender;
            if (known == null) {
                int connectionsMax =
                        (int) (services.memory().bytesMax() / DeliveryMemory.REQUEST_BYTES)
                                + Webhook.COUNT_MAX
                                + TESTS_MAX;
                known =
                        new WebhookSender(
                                services.targets(),
                                services.resolver(),
                                connectionsMax,
                                services.queues().clock());
                sender = known;
            }
            return known;
        }
    }

    private synchronized CallResult<Running> find(Webhook.Id id) {
        follow();
        Running found = running.get(id);
        return found != null
                ? CallResult.of(found)
                : CallResult.failure(
                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        id + " is moving to another gateway: retry");
    }

    public CallResult<WebhookStatus> status(Webhook.Id id) {
        return find(id).map(found -> found.worker.status());
    }

    public synchronized long count(WebhookStatus.State state) {
        return running.values().stream()
                .filter(each -> each.worker.status().state() == state)
                .count();
    }

    public synchronized List<Notice> notices() {
        return running.values().stream().flatMap(each -> each.worker.notice().stream()).toList();
    }

    /**
     * @param key that of the record's target, or null
     */
    public void onSkipped(
            Webhook.Id id, WebhookRecordId record, @Nullable String key, boolean wasUnfinished) {
        find(id).accept(
                        found -> {
                            found.worker.onSkipped(record);
                            if (wasUnfinished) {
                                found.outlet.log.onDeadLettered(
                                        record, key, "the record was skipped");
                            }
                        },
                        _ -> {});
    }

    public CallResult<Outlet> outlet(Webhook.Id id) {
        return find(id).map(Running::outlet);
    }

    /**
     * Sends a test request that has no record, and waits for its result.
     *
     * @param target null for the webhook's own URL
     */
    public CallResult<Attempt> test(Webhook webhook, @Nullable Target target) {
        var url = new UrlTemplate(target == null ? webhook.url() : target.url());
        String rejection = services.targets().violation(url.sample());
        if (rejection != null) {
            return CallResult.failure(ErrorCode.POLICY_VIOLATION, rejection);
        }
        // One customer must not use up the limit of all.
        List<Object> tested = List.of(webhook.id(), target == null ? new Object() : target.key());
        if (!testsInFlight.add(tested)) {
            return CallResult.failure(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "the target's last test has not ended yet: retry");
        }
        if (!tests.tryAcquire()) {
            testsInFlight.remove(tested);
            return CallResult.failure(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "this gateway has reached its limit of %d test requests in flight: retry"
                            .formatted(TESTS_MAX));
        }
        try {
            var message =
                    Message.test(
                            webhook.id().topic(),
                            UUID.randomUUID(),
                            services.queues().clock().nowMs(),
                            webhook.format().isValueOnly());
            return outlet(webhook.id())
                    .map(outlet ->
                            target == null
                                    ? outlet.send(
                                            url,
                                            webhook.secrets(),
                                            webhook.format().headers(),
                                            message)
                                    : outlet.send(target, message));
        } finally {
            tests.release();
            testsInFlight.remove(tested);
        }
    }

    /** Waits briefly until a deleted webhook's worker no longer uses its queue. */
    public void awaitStopped(Webhook.Id id) {
        follow();
        await(
                stopping.entrySet().stream()
                        .filter(each -> each.getValue().equals(id))
                        .map(Map.Entry::getKey)
                        .toList());
    }

    private static void await(List<Running> workers) {
        CompletableFuture.allOf(
                        workers.stream()
                                .map(each ->
                                        each.worker
                                                .stop()
                                                .thenRunAsync(
                                                        each.outlet.log::flush,
                                                        Thread::startVirtualThread))
                                .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, STOP_WAIT_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            running.forEach(this::retire);
            running.clear();
        }
        await(List.copyOf(stopping.keySet()));
        WebhookSender used = sender;
        if (used != null) {
            used.close();
        }
    }
}
