package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.DeliveryMemory;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.wire.GatewayNoticesResponse.Notice;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private record Assignment(String url, long authorizedMs, @Nullable UUID topicId) {}

    private record Running(Assignment assignment, WebhookWorker worker, AttemptLog attempts) {}

    private final WebhookServices services;
    private final Map<Webhook.Id, Running> running = new HashMap<>();
    private final Map<WebhookWorker, Webhook.Id> stopping = new ConcurrentHashMap<>();
    private final Semaphore tests = new Semaphore(TESTS_MAX);
    private final Object senderLock = new Object();
    private volatile @Nullable WebhookSender sender;
    private MetadataImage followed = MetadataImage.EMPTY;
    private boolean isClosed;

    public WebhookWorkers(WebhookServices services) {
        this.services = services;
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
                            topic == null ? null : topic.id());
            Running known = before.get(webhook.id());
            if (known != null && known.assignment.equals(assignment)) {
                running.put(webhook.id(), known);
                before.remove(webhook.id());
            } else {
                AttemptLog attempts = known == null ? new AttemptLog() : known.attempts;
                running.put(
                        webhook.id(),
                        new Running(assignment, start(webhook, queues, attempts), attempts));
            }
        }
        before.forEach(this::retire);
    }

    private WebhookWorker start(Webhook webhook, WorkQueue.Directory queues, AttemptLog attempts) {
        var conditions =
                new Conditions(
                        webhook,
                        services.queues().metadata()::image,
                        services.permissions(),
                        services.unauthenticated(),
                        services.targets());
        URI url = URI.create(webhook.url());
        var worker =
                new WebhookWorker(
                        webhook,
                        services,
                        queues,
                        conditions,
                        message -> send(url, conditions.secrets(), message, attempts));
        worker.start();
        return worker;
    }

    private void retire(Webhook.Id id, Running old) {
        stopping.put(old.worker, id);
        var _ = old.worker.retire().thenRun(() -> stopping.remove(old.worker));
    }

    private Attempt send(
            URI url, List<Webhook.Secret> secrets, Message message, AttemptLog attempts) {
        Attempt attempt = sender().send(url, secrets, message);
        // A cancelled request is not a failure of the endpoint.
        if (!Thread.currentThread().isInterrupted()) {
            attempts.add(attempt);
            services.onAttempt().accept(attempt);
        }
        return attempt;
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

    public void onSkipped(Webhook.Id id, WebhookRecordId record) {
        find(id).accept(found -> found.worker.onSkipped(record), _ -> {});
    }

    /** Newest first. */
    public CallResult<List<Attempt>> attempts(Webhook.Id id) {
        return find(id).map(found -> found.attempts.newestFirst());
    }

    /** Sends a test request that has no record, and waits for its result. */
    public CallResult<Attempt> test(Webhook webhook) {
        URI url = URI.create(webhook.url());
        String rejection = services.targets().violation(url);
        if (rejection != null) {
            return CallResult.failure(ErrorCode.POLICY_VIOLATION, rejection);
        }
        if (!tests.tryAcquire()) {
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
                            services.queues().clock().nowMs());
            return find(webhook.id())
                    .map(found -> send(url, webhook.secrets(), message, found.attempts));
        } finally {
            tests.release();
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

    private static void await(List<WebhookWorker> workers) {
        CompletableFuture.allOf(
                        workers.stream()
                                .map(WebhookWorker::stop)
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
