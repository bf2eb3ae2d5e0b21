package io.taffrail.gateway.queue;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.LargeBatchMemory;
import io.taffrail.gateway.clusterclient.QueueSession;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.Received;
import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicQueues;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.WorkerSession;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request or WebSocket subscription that works on a queue. Each receive and settlement
 * checks the caller's current permissions. It holds memory only while it acquires and encodes
 * records, and none while it waits.
 */
public final class QueueWorker {

    public static final int LIMIT_DEFAULT = 10;
    public static final int LIMIT_MAX = 1_000;

    /** A delivery ends with the chunk that reaches this size. */
    public static final int JSON_BYTES = 1024 * 1024;

    private static final int FETCH_BYTES = 256 * 1024;

    /** A fetch for more workers than this is no larger, because a delivery is not. */
    private static final int SHARED_FETCHES_MAX = JSON_BYTES / FETCH_BYTES;

    private static final long RETRY_MS = 200;
    private static final long DISCONNECT_CHECK_MS = 1_000;

    /** A waiting worker checks its permissions and the queue at least this often. */
    private static final long WAIT_STEP_MS = 5_000;

    /**
     * @param limit the maximum number of records in one response, or of unsettled records in a
     *     subscription
     * @param encoding the encoding of records, as array elements
     */
    public record Options(int limit, long lockMs, Encoding encoding) {}

    /** Receives encoded records. It must not wait for the client. */
    @FunctionalInterface
    public interface Destination {
        /**
         * @param records JSON objects, separated by commas
         * @return false to return the records to the queue
         */
        boolean offer(JsonBytes records, List<Job> jobs, long lockMs) throws IOException;
    }

    /** What one worker wants of a fetch. */
    record Demand(QueueWorker worker, Options options, Destination destination) {}

    /** The limits that the deliveries of one fetch share. */
    private static final class Budget {
        final ReservedMemory heap;
        final long lockedUntilMs;
        int jsonBytes = JSON_BYTES;

        Budget(ReservedMemory heap, long lockedUntilMs) {
            this.heap = heap;
            this.lockedUntilMs = lockedUntilMs;
        }
    }

    private final QueueServices services;
    private final CallerAccess caller;
    private final String topic;
    private final String group;
    private final ReadPermission permission;
    private final Semaphore signals = new Semaphore(0);
    private final QueueSession session;
    private final int limit;
    private final QueueFilter ownFilter;

    /**
     * Skips authorization, so that records are unlocked even if the caller has lost its
     * permissions.
     */
    private final WorkQueue unchecked;

    private final @Nullable TopicImage openedTopic;

    private volatile boolean isStopped;
    private volatile int lastExcluded;

    /** Once a worker has found its queue, it must not recreate the queue after a deletion. */
    private volatile boolean hasFoundQueue;

    /**
     * @param limit the maximum number of unsettled records, or {@link WorkerSession#UNLIMITED}
     */
    public static CallResult<QueueWorker> open(
            QueueServices services, CallerAccess caller, String topic, String group, int limit) {
        return directory(services, new ReadPermission(caller, List.of(topic), group), topic)
                .map(directory ->
                        new QueueWorker(services, directory, caller, topic, group, limit));
    }

    private QueueWorker(
            QueueServices services,
            WorkQueue.Directory directory,
            CallerAccess caller,
            String topic,
            String group,
            int limit) {
        this.services = services;
        this.caller = caller;
        this.topic = topic;
        this.group = group;
        this.limit = limit;
        this.ownFilter = new QueueFilter(services, topic, group);
        this.openedTopic = services.metadata().image().topic(topic);
        this.permission = new ReadPermission(caller, List.of(topic), group);
        this.unchecked = directory.of(topic, group, Access.unrestricted(caller.now().caller()));
        this.session = unchecked.open(limit, this::createQueue);
    }

    /** The queue, if the caller is currently authorized to read the group and the topic. */
    public CallResult<WorkQueue> queue() {
        return directory(services, permission, topic)
                .map(found -> found.of(topic, group, caller.now()));
    }

    private static CallResult<WorkQueue.Directory> directory(
            QueueServices services, ReadPermission permission, String topic) {
        Rejection rejection = permission.rejection();
        return rejection != null
                ? CallResult.failure(rejection)
                : services.metadata().topic(topic).flatMap(_ -> services.directory());
    }

    String topic() {
        return topic;
    }

    String group() {
        return group;
    }

    QueueFilter filter() {
        return ownFilter;
    }

    public QueueSession session() {
        return session;
    }

    /** Creates the queue, or its missing partitions. */
    private CallResult<Done> createQueue() {
        CallResult<Boolean> exists = unchecked.exists().join();
        if (!exists.equals(CallResult.of(false))) {
            return exists.flatMap(_ -> unchecked.create().join());
        }
        if (hasFoundQueue && isTopicDeleted()) {
            // Clients follow a recreated topic, but stop when only their queue is deleted.
            return CallResult.failure(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "topic %s was deleted: a new request reads the topic that now has its name"
                            .formatted(topic));
        }
        // A deletion is recorded before it begins, but this gateway's metadata can lag.
        if (!isDeleted() && !services.metadata().refresh().join()) {
            return CallResult.failure(
                    ErrorCode.OFFSET_NOT_AVAILABLE,
                    "a new queue needs the controller, which is unavailable: retry");
        }
        if (isDeleted()) {
            return CallResult.failure(
                    ErrorCode.GROUP_ID_NOT_FOUND,
                    "queue %s on topic %s was deleted: to process the topic's records again, create it with PUT or `taffrail queue create`"
                            .formatted(group, topic));
        }
        return new QueueCreation(services, caller.now().caller())
                .create(unchecked, topic, group, List.of());
    }

    private boolean isDeleted() {
        return hasFoundQueue || TopicQueues.isDeleted(services.metadata().image(), topic, group);
    }

    private boolean isTopicDeleted() {
        return openedTopic == null || services.metadata().image().topic(openedTopic.id()) == null;
    }

    /** Locks and delivers the records that are available now, and returns their receipts. */
    public CallResult<List<String>> receive(int limit, Options options, Destination destination)
            throws IOException, InterruptedException {
        return receive(limit, List.of(new Demand(this, options, destination)), ownFilter)
                .getFirst();
    }

    /**
     * As above, with one fetch in this worker's session, whose records are divided evenly.
     *
     * @param limit for each demand
     * @param demands this worker's, and then those of other authorized workers with its lock time
     * @return the results of the first demands. The others need another fetch
     */
    List<CallResult<List<String>>> receive(int limit, List<Demand> demands, QueueFilter filter)
            throws IOException, InterruptedException {
        int count = demands.size();
        demands.forEach(each -> each.worker().lastExcluded = 0);
        CallResult<RecordFilter> current = filter.current();
        if (!(current instanceof CallResult.Success<RecordFilter>(RecordFilter conditions))) {
            return Collections.nCopies(count, current.map(_ -> List.of()));
        }
        Set<String> undelivered = new LinkedHashSet<>();
        List<String> excluded = List.of();
        List<CallResult<List<String>>> results = new ArrayList<>();
        int fetchBytes = Math.min(count, SHARED_FETCHES_MAX) * FETCH_BYTES;
        int wanted = count * limit;
        int fetchSize = filter.fetchSize(wanted);
        try (ReservedMemory heap =
                        services.memory().reading().takeInProgress(fetchBytes + JSON_BYTES);
                var large = new LargeBatchMemory().releasing(heap::close)) {
            long lockMs = demands.getFirst().options().lockMs();
            var requestedMs = new AtomicLong();
            CallResult<Received> response =
                    receiveWithin(
                            large,
                            room -> {
                                requestedMs.set(services.clock().nowMs());
                                return queue().flatMap(_ ->
                                        fetchSize > wanted
                                                ? session.receiveBeyondLimit(
                                                        fetchSize, fetchBytes, lockMs, room)
                                                : session.receive(
                                                        wanted, fetchBytes, lockMs, room));
                            },
                            receipts -> {
                                var _ = settle(receipts, Action.RETURN, 0, null);
                            });
            CallResult<List<String>> nothing = response.map(_ -> List.of());
            if (!(response instanceof CallResult.Success<Received>(Received received))) {
                // Other errors can depend on the worker.
                return Collections.nCopies(shouldRetry(nothing) ? count : 1, nothing);
            }
            demands.forEach(each -> each.worker().hasFoundQueue = true);
            received.jobs().forEach(job -> undelivered.add(job.receipt()));
            if (undelivered.isEmpty()) {
                return Collections.nCopies(count, nothing);
            }
            QueueFilter.Selection selection =
                    filter.select(
                            conditions,
                            received,
                            fetchSize > wanted ? Math.min(wanted, roomBefore(received)) : wanted,
                            heap);
            excluded = selection.excluded();
            if (selection.delivered().parts().isEmpty()) {
                demands.forEach(each -> each.worker().lastExcluded = selection.excluded().size());
                return Collections.nCopies(count, nothing);
            }
            var budget = new Budget(heap, requestedMs.get() + received.lockMs());
            for (Received share : selection.delivered().split(count)) {
                if (budget.jsonBytes > 0) {
                    results.add(deliver(share, demands.get(results.size()), budget, undelivered));
                }
            }
            return results;
        } finally {
            finishExcluded(excluded, undelivered);
            returnUndelivered(List.copyOf(undelivered), 0);
        }
    }

    /** How many more records the worker could hold before this fetch. */
    private int roomBefore(Received received) {
        return limit == WorkerSession.UNLIMITED
                ? Integer.MAX_VALUE
                : limit - (session.heldLocks().records() - received.jobs().size());
    }

    /** A record that cannot be finished stays undelivered, so that it spends no attempt. */
    private void finishExcluded(List<String> receipts, Set<String> undelivered) {
        if (receipts.isEmpty()) {
            return;
        }
        if (settle(receipts, Action.PASS, 0, null).join()
                instanceof CallResult.Success<List<QueueResult>>(var results)) {
            for (int i = 0; i < receipts.size(); i++) {
                if (results.get(i).error() == null) {
                    undelivered.remove(receipts.get(i));
                }
            }
        }
        // The session still counts their locks, so a subscription would wait for room.
        wake();
    }

    /** How many records the last receive finished, if the filter left it none to deliver. */
    int lastExcluded() {
        return lastExcluded;
    }

    private CallResult<List<String>> deliver(
            Received share, Demand to, Budget budget, Set<String> undelivered) throws IOException {
        var json = new JsonBytes(1024);
        List<String> encoded;
        try {
            encoded = encode(share, to.options().encoding(), json, budget);
        } catch (CorruptBatchException e) {
            // The locks of damaged records are left to expire, so that the delivery limit applies.
            if (!e.isCodecMissing()) {
                share.jobs().forEach(job -> undelivered.remove(job.receipt()));
            }
            return CallResult.failure(Read.corrupt(e));
        }
        if (!to.destination()
                .offer(json, share.jobs().subList(0, encoded.size()), share.lockMs())) {
            return CallResult.of(List.of());
        }
        encoded.forEach(undelivered::remove);
        budget.jsonBytes -= json.size();
        to.worker().permission.recordRead(json.size());
        return CallResult.of(encoded);
    }

    /**
     * Receives records whose batches fit into the memory.
     *
     * @param receive takes the reserved bytes
     * @param giveBack returns the others to the queue, by their receipts
     */
    public static CallResult<Received> receiveWithin(
            LargeBatchMemory memory,
            LongFunction<CallResult<Received>> receive,
            Consumer<List<String>> giveBack) {
        return memory.fetchOrUndo(
                receive,
                Received::sizeBytes,
                dropped -> giveBack.accept(dropped.jobs().stream().map(Job::receipt).toList()));
    }

    /** Encodes the first jobs, and returns their receipts. */
    private List<String> encode(Received received, Encoding encoding, JsonBytes out, Budget budget)
            throws CorruptBatchException {
        List<String> receipts = new ArrayList<>();
        var time = new IsoTime();
        for (Received.Part part : received.parts()) {
            List<Job> left = part.jobs();
            while (!left.isEmpty() && out.size() < budget.jsonBytes) {
                FetchedChunk chunk = chunkOf(left, part, services.schemas());
                budget.heap.adjust(Math.max(budget.heap.bytes(), out.size() + chunk.heapBytes()));
                BitSet records = recordsOf(left, chunk);
                var jobs = left.iterator();
                chunk.encode(
                        encoding,
                        records,
                        out,
                        () -> {
                            Job job = jobs.next();
                            receipts.add(job.receipt());
                            // Reopens the element, which ends with a brace and a comma.
                            out.remove(out.size() - 2, 2);
                            out.ascii(",\"receipt\":").string(job.receipt());
                            out.ascii(",\"delivery_count\":").number(job.deliveryCount());
                            time.write(out.ascii(",\"locked_until\":"), budget.lockedUntilMs);
                            out.ascii("},");
                        });
                left = left.subList(records.cardinality(), left.size());
            }
        }
        if (!receipts.isEmpty()) {
            out.remove(out.size() - 1, 1);
        }
        return receipts;
    }

    /** The chunk of the part that begins with the first job's record. */
    static FetchedChunk chunkOf(List<Job> jobs, Received.Part part, KnownSchemas schemas)
            throws CorruptBatchException {
        Read.Records all = part.batches();
        return FetchedChunk.of(
                new Read.Records(
                        all.partition(), all.fetched(), jobs.getFirst().offset(), all.nextOffset()),
                schemas);
    }

    /** The positions of the first jobs' records in the chunk; at least one. */
    public static BitSet recordsOf(List<Job> jobs, FetchedChunk chunk)
            throws CorruptBatchException {
        var records = new BitSet();
        for (Job job : jobs) {
            int at = chunk.recordAt(job.offset());
            if (at == chunk.recordCount() || chunk.offset(at) != job.offset()) {
                break;
            }
            records.set(at);
        }
        if (records.isEmpty()) {
            throw new CorruptBatchException(
                    "the leader of %s locked offset %d, but did not return its record"
                            .formatted(chunk.partition(), jobs.getFirst().offset()));
        }
        return records;
    }

    /** May be called from any thread. */
    public CompletableFuture<CallResult<List<QueueResult>>> settle(Settlement request) {
        return queue().thenRequest(_ -> settleUnchecked(request));
    }

    CompletableFuture<CallResult<List<QueueResult>>> settleUnchecked(Settlement request) {
        return settle(
                request.receipts(), request.kind().action, request.millis(), request.reason());
    }

    private CompletableFuture<CallResult<List<QueueResult>>> settle(
            List<String> receipts, Action action, long millis, @Nullable String reason) {
        return unchecked.settle(receipts, action, millis, reason).thenApply(this::onSettled);
    }

    CallResult<List<QueueResult>> onSettled(CallResult<List<QueueResult>> response) {
        if (response instanceof CallResult.Success<List<QueueResult>>(var results)
                && results.contains(QueueResult.DONE)) {
            hasFoundQueue = true;
        }
        return response;
    }

    /** Releases records that did not reach the client, without increasing their delivery count. */
    public void returnUndelivered(List<String> receipts, long delayMs) {
        if (!receipts.isEmpty()) {
            var _ = settle(receipts, Action.RETURN, delayMs, null).join();
            wake();
        }
    }

    /**
     * Whether {@link #receive} delivered nothing, but a later call may. A batch that is too large
     * stops only its own partition.
     */
    public static boolean shouldRetry(CallResult<List<String>> result) {
        return result.fold(
                List::isEmpty,
                why ->
                        (Read.isRetriable(why) || Read.isTooLarge(why))
                                && why.reason() != ErrorCode.THROTTLING_QUOTA_EXCEEDED);
    }

    /** Waits, up to the given time, until the call that had this result is worth retrying. */
    public void awaitRetry(
            CallResult<List<String>> result, long waitMs, BooleanSupplier isDisconnected)
            throws InterruptedException {
        if (lastExcluded > 0) {
            return;
        }
        // A watch would keep reporting a record on its last attempt, which this worker cannot
        // acquire.
        if (session.heldLocks().isPassedOver()
                || !(result.flatMap(_ -> queue())
                        instanceof CallResult.Success<WorkQueue>(WorkQueue queue))) {
            pause(Math.min(waitMs, RETRY_MS));
            return;
        }
        long stepMs = Math.min(waitMs, WAIT_STEP_MS);
        CompletableFuture<?> turn = queue.awaitRecords(stepMs);
        var _ = turn.thenRun(this::wake);
        try {
            long leftMs = stepMs;
            while (leftMs > 0
                    && !isDisconnected.getAsBoolean()
                    && !pause(Math.min(leftMs, DISCONNECT_CHECK_MS))) {
                leftMs -= DISCONNECT_CHECK_MS;
            }
        } finally {
            turn.cancel(false);
        }
    }

    /** Waits for the given time, and returns true if {@link #wake} ended the wait. */
    public boolean pause(long waitMs) throws InterruptedException {
        boolean isSignalled = isStopped || signals.tryAcquire(waitMs, TimeUnit.MILLISECONDS);
        if (isSignalled) {
            signals.drainPermits();
        }
        return isSignalled;
    }

    /** Ends the current or the next wait. Thread-safe. */
    public void wake() {
        signals.release();
    }

    /** Ends all waits. Thread-safe. */
    public void stop() {
        isStopped = true;
        wake();
    }

    public boolean isStopped() {
        return isStopped;
    }
}
