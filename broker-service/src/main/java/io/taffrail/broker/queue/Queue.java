package io.taffrail.broker.queue;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.queue.state.AcquireOptions;
import io.taffrail.broker.queue.state.QueueSettings;
import io.taffrail.broker.queue.state.SharePartition;
import io.taffrail.broker.queue.state.Snapshot;
import io.taffrail.broker.queue.state.Totals;
import io.taffrail.broker.queue.state.WorkerLocks;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.ReadableLog;
import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.tier.NotCachedException;
import io.taffrail.broker.tier.NotLoadedException;
import io.taffrail.broker.tier.RemoteStorageException;
import io.taffrail.broker.tier.TieredLog;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import io.taffrail.kernel.runtime.DownloadTurns;
import io.taffrail.protocol.wire.BatchLimit;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.QueueStateResult;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A loaded share-partition at its leader: the state machine, its writes, timers and waiting
 * fetches. It takes a step every second while it is in use. Otherwise it sleeps until a request, a
 * deadline, or a change of the log or the metadata.
 */
final class Queue {

    private static final Logger LOG = LoggerFactory.getLogger(Queue.class);
    private static final long TIMER_MS_MAX = 1_000;

    /** How long even a fetch that wants no wait stays for a download. */
    private static final long DOWNLOAD_MS = 2_500;

    /**
     * @param done reports to the fetch that this partition has nothing more for it now
     */
    private record Visit(QueueFetch fetch, long beganMs, Runnable done) {}

    final QueueKey key;
    final Partition partition;
    final DeadLetters deadLetters;

    private final Queues queues;
    private final QueuePorts ports;
    private final int leaderEpoch;
    private final QueueWrites writes;
    private final QueueMemory memory;
    private final EarliestTimer timer;
    private final BacklogReader backlogs = new BacklogReader(this);
    private final QueueGauge gauge = new QueueGauge();
    private final DeliveryDelay delay = new DeliveryDelay();
    private final Deque<QueueFetch> waiting = new ArrayDeque<>();
    private final Deque<Visit> afterScan = new ArrayDeque<>();
    private final LinkedHashMap<String, Long> lastFetchMs = new LinkedHashMap<>();
    private final Runnable wake = this::wake;
    private final Runnable onLoaded;
    private SharePartition state;
    private PartitionView view;
    private Totals reportedTotals;

    private long fetchedMs;
    private long importedVersion;
    private int rewinds;

    /** Null until the queue has needed a download. */
    private @Nullable DownloadTurns<QueueKey> downloads;

    private boolean isDownloading;

    /** Why the last scan could not get its records from object storage. */
    private @Nullable Rejection remoteFailure;

    private @Nullable Rejection lastWarning;

    private int purgeThreshold;
    private boolean isWatching;
    private boolean isScanning;
    private boolean isOrderingChanged;
    private boolean isDeleted;
    private boolean isClosed;

    private long publishedMs = Long.MIN_VALUE;
    private volatile @Nullable QueueCounts published;
    private volatile boolean isAsleep;

    Queue(Queues queues, QueueKey key, Partition partition, PartitionView view, Snapshot stored) {
        this.queues = queues;
        this.ports = queues.ports;
        this.key = key;
        this.partition = partition;
        this.onLoaded = () -> partition.loop().execute(this::step);
        this.view = view;
        this.leaderEpoch = view.leaderEpoch();
        this.writes = new QueueWrites(partition.loop(), ports, this::write, this::onWritten);
        this.memory = new QueueMemory(ports.memory(), key);
        this.deadLetters = new DeadLetters(queues, this);
        this.timer = new EarliestTimer(partition.loop(), this::step);
        this.state = restored(stored);
        this.reportedTotals = state.totals();
    }

    private SharePartition restored(Snapshot stored) {
        return new SharePartition(
                stored,
                view.log().leaderEpochs(),
                view.log().endOffset(),
                queues.settings(key.group()),
                ports.stopwatchMs(),
                ports.clock().nowMs());
    }

    SharePartition state() {
        return state;
    }

    PartitionView view() {
        return view;
    }

    boolean isOpen() {
        return !isClosed;
    }

    /** Thread-safe. */
    boolean isAsleep() {
        return isAsleep;
    }

    /** The counts, at most about a second out of date. Thread-safe. */
    @Nullable QueueCounts published() {
        return published;
    }

    /**
     * Applies elapsed time and changes to the log and the settings. Returns whether the queue can
     * serve requests.
     */
    boolean refresh() {
        PartitionView now = partition.view();
        QueueSettings settings = queues.settings(key.group());
        isOrderingChanged = settings.isOrdered() != state.settings().isOrdered();
        if (isClosed
                || now == null
                || !QueueStateLoad.leads(now, leaderEpoch)
                || (isOrderingChanged && writes.isIdle())) {
            close();
            return false;
        }
        view = now;
        if (!isOrderingChanged) {
            state.configure(settings);
        }
        state.expire(ports.stopwatchMs());
        long unfinishedOffset = state.startOffset();
        long lostBefore = state.totals().lostOffsets();
        state.onLogStart(view.startOffset());
        partition
                .expiry()
                .onDropped(
                        key.group(),
                        unfinishedOffset,
                        view.startOffset(),
                        state.totals().lostOffsets() - lostBefore);
        return !isDeleted;
    }

    void run(Consumer<Queue> task, Consumer<Rejection> failed) {
        if (refresh()) {
            task.accept(this);
            step();
        } else {
            failed.accept(QueueStateLoad.notLeading(partition));
        }
    }

    /** Does all work that is currently possible, and schedules the next step. */
    void step() {
        if (!refresh()) {
            return;
        }
        isScanning = false;
        isDownloading = false;
        if (!waiting.isEmpty()) {
            remoteFailure = null;
        }
        long nowMs = ports.stopwatchMs();
        if (isInUse(nowMs) && state.canAcquire()) {
            backlogs.advance(nowMs);
        }
        while (!waiting.isEmpty() && serve(waiting.element())) {
            waiting.remove();
        }
        nowMs = ports.stopwatchMs();
        if (isInUse(nowMs) && state.canAcquire() && state.hasDueBacklog()) {
            timer.at(backlogs.nextMs(nowMs), nowMs);
        }
        while (!isScanning && !afterScan.isEmpty() && !awaitsDownload(afterScan.element(), nowMs)) {
            afterScan.remove().done.run();
        }
        // Keys are expensive to reread, so they are kept while workers are fetching.
        if (!isScanning && (!state.settings().isOrdered() || nowMs - fetchedMs >= TIMER_MS_MAX)) {
            state.forgetReadAhead();
        }
        boolean isRegistered = queues.registry.onOpen(key, partition.id().topic());
        deadLetters.advance();
        noteChange();
        memory.charge(state);
        boolean isFinal = publishCounts(nowMs);
        isAsleep = isFinal && isRegistered && !isInUse(nowMs);
        // Published views come from this loop, so none is missed between the scan and here.
        if (!isWatching && (isAsleep || !waiting.isEmpty())) {
            isWatching = true;
            partition.pendingFetches().add(wake);
        }
        long dueMs = Math.min(state.nextWakeMs(), delay.wakeMs);
        timer.at(isAsleep ? dueMs : Math.min(dueMs, nowMs + TIMER_MS_MAX), nowMs);
        delay.cancelWake();
    }

    /** Returns whether the published counts remain true until something wakes the queue. */
    private boolean publishCounts(long nowMs) {
        if (publishedMs + TIMER_MS_MAX > nowMs
                || !(counts(onLoaded) instanceof QueueCounts counts)) {
            return false;
        }
        publishedMs = nowMs;
        published = counts;
        // Other queues can exhaust the memory, of which an empty one always has enough.
        boolean mayStall = state.tracked() > 0 && needsRecords();
        return gauge.isFinal() && counts.problem() == null && !mayStall;
    }

    private boolean isInUse(long nowMs) {
        return !waiting.isEmpty()
                || !afterScan.isEmpty()
                || nowMs - fetchedMs < TIMER_MS_MAX
                || state.isDrainingWorker();
    }

    private boolean awaitsDownload(Visit visit, long nowMs) {
        return isDownloading
                && nowMs - visit.beganMs < DOWNLOAD_MS
                && visit.fetch.remaining() != null;
    }

    private void wake() {
        isWatching = false;
        partition.loop().execute(this::step);
    }

    private void noteChange() {
        if (state.takeChange()) {
            writes.onChange();
            queues.count(state.totals().minus(reportedTotals));
            reportedTotals = state.totals();
        }
    }

    boolean hasMemory() {
        return memory.remainingCapacity(state) > 0;
    }

    /** A log whose reads neither wait for the disk nor download anything. */
    ReadableLog cachedLog() {
        return new NonBlockingLog(
                partition.id(), TieredLog.cachedOnly(view.records()), view.log(), onLoaded);
    }

    QueueScan scan(ReadableLog log) {
        return new QueueScan(
                state,
                view,
                log,
                delay,
                memory.remainingCapacity(state),
                ports.stopwatchMs(),
                ports.clock().nowMs());
    }

    void whenStored(Consumer<@Nullable Rejection> done) {
        noteChange();
        writes.whenStored(done);
    }

    private CompletableFuture<QueueStateResult> write() {
        byte[] bytes =
                isDeleted
                        ? new byte[0]
                        : state.snapshot(
                                        view.log().leaderEpochs(),
                                        ports.stopwatchMs(),
                                        ports.clock().nowMs())
                                .toBytes();
        return queues.store().send(key, false, leaderEpoch, bytes);
    }

    private void onWritten(@Nullable Rejection error) {
        if (error == null
                ? isDeleted && writes.isIdle()
                : error.reason() == ErrorCode.FENCED_LEADER_EPOCH) {
            close();
        } else {
            step();
        }
    }

    /**
     * @param visited runs when the fetch is served, or the log has no record for it
     */
    void fetch(QueueFetch fetch, Runnable visited) {
        long nowMs = ports.stopwatchMs();
        fetchedMs = nowMs;
        if (fetch.isFromMember) {
            lastFetchMs.putLast(fetch.options.holder(), nowMs);
        }
        while (!lastFetchMs.isEmpty()
                && nowMs - lastFetchMs.firstEntry().getValue() > state.settings().lockMs()) {
            lastFetchMs.pollFirstEntry();
        }
        if (waiting.size() > purgeThreshold) {
            waiting.removeIf(each -> each.remaining() == null);
            purgeThreshold = 2 * waiting.size();
        }
        Rejection failure = deliveryRejection();
        if (failure != null && isOneShot(fetch)) {
            fetch.fail(key, failure);
        }
        waiting.add(fetch);
        afterScan.add(
                new Visit(
                        fetch,
                        nowMs,
                        () -> {
                            // An empty result would mean that the queue has no records.
                            if (remoteFailure != null
                                    && isOneShot(fetch)
                                    && fetch.remaining() != null) {
                                fetch.fail(key, remoteFailure);
                            }
                            visited.run();
                        }));
        step();
    }

    /** Why no job is delivered, or null. */
    private @Nullable Rejection deliveryRejection() {
        MetadataImage image = queues.image();
        String topic = partition.id().topic();
        // A failover would skip the jobs that workers finish in a copy while no mirror runs.
        if (MirrorConfigs.isCopiedQueue(image, topic, key.group())) {
            return MirrorConfigs.copiedQueue(key.group());
        }
        return PassiveMode.rejection(image, topic) instanceof Rejection passive
                ? passive
                : writes.failure();
    }

    /** A gateway's receive. The other fetches can wait for a failure to end. */
    private static boolean isOneShot(QueueFetch fetch) {
        return !fetch.isFromMember && fetch.options.recordsMax() > 0;
    }

    /** Returns false if the fetch must keep waiting. */
    private boolean serve(QueueFetch fetch) {
        AcquireOptions options = fetch.remaining();
        if (options == null) {
            return true;
        }
        if (fetch.isFromMember && state.settings().isFiltered()) {
            fetch.fail(key, ShareConfigs.filteredGroup(key.group()));
            return true;
        }
        // A change of the ordering reloads the queue once its writes are done.
        if (isOrderingChanged || !state.canAcquire() || deliveryRejection() != null) {
            endTurn();
            return false;
        }
        QueueRate rate = queues.rate(key);
        long nowMs = ports.stopwatchMs();
        // If another partition spends the same allowance meanwhile, the next delivery waits longer.
        int allowance = rate == null ? Integer.MAX_VALUE : rate.available(nowMs);
        if (rate != null && allowance == 0) {
            timer.at(Math.min(rate.nextMs(), nowMs + TIMER_MS_MAX), nowMs);
            endTurn();
            return false;
        }
        WorkerLocks worker = options.worker();
        if (worker != null && !state.admits(worker, ports.stopwatchMs())) {
            return true;
        }
        int members = Math.max(1, lastFetchMs.size());
        QueueSettings settings = state.settings();
        QueueScan scan = scan(cachedLog());
        QueueDelivery delivery = null;
        try {
            if (scan.prepare(
                    settings.isOrdered()
                            ? Math.clamp(
                                    (long) options.recordsMax() * members, 1, settings.locksMax())
                            : 1)) {
                if (options.recordsMax() == 0) {
                    fetch.expire();
                    return true;
                }
                AcquireOptions allowed = rate == null ? options : options.limitedTo(allowance);
                delivery = new QueueDelivery(state.begin(allowed, members), new ArrayList<>());
                scan.collect(
                        delivery,
                        options.bytesMax(),
                        options.equals(fetch.options),
                        fetch.batchLimit);
            }
        } catch (ColdReadException e) {
            if (delivery == null || delivery.regions().isEmpty()) {
                isScanning = true;
                return false;
            }
        } catch (NotCachedException e) {
            if (delivery == null || delivery.regions().isEmpty()) {
                remoteFailure = onUnreadable(e);
                isDownloading = true;
                requestDownload(scan.failedOffset());
                return false;
            }
        } catch (IOException e) {
            Rejection error = onUnreadable(e);
            if (delivery == null || delivery.regions().isEmpty()) {
                remoteFailure = e instanceof RemoteStorageException ? error : null;
                // Kafka's consumer would retry without a backoff. The timer retries instead.
                if (e instanceof RemoteStorageException remote && !remote.isPermanent()) {
                    requestDownload(scan.failedOffset());
                    return false;
                }
                endTurn();
                fetch.fail(key, error);
                return true;
            }
        }
        if (delivery == null || delivery.regions().isEmpty()) {
            if (scan.tooLarge() instanceof Rejection why) {
                endTurn();
                if (BatchLimit.withheldBytes(why) > 0) {
                    fetch.withhold(key, why);
                } else {
                    warnOnce(why);
                    fetch.fail(key, why);
                }
                return true;
            }
            if (scan.isInterrupted()) {
                isScanning = true;
                timer.at(ports.stopwatchMs(), ports.stopwatchMs());
            } else if (options.equals(fetch.options)) {
                endTurn();
            }
            // The next waiting fetch may acquire the records that this worker skipped.
            return !options.equals(fetch.options) || (worker != null && !isScanning);
        }
        if (downloads != null) {
            downloads.onRead(key, scan.acquiredBytes());
            // With few keys, a block lasts for many deliveries.
            if (settings.isOrdered() && delivery.acquired().wantsMore()) {
                downloads.onScant(key);
            }
        }
        countRate(delivery.acquired().records());
        // A gateway receives only a part of a large batch.
        deliver(
                fetch,
                options,
                delivery,
                fetch.isFromMember ? delivery.sizeBytes() : (int) scan.acquiredBytes());
        return true;
    }

    /** A negative count returns records that no worker has received. */
    void countRate(int records) {
        if (queues.rate(key) instanceof QueueRate rate) {
            rate.spend(records, ports.stopwatchMs());
        }
    }

    /** A worker on a WebSocket only waits. */
    private void warnOnce(Rejection why) {
        if (!why.equals(lastWarning)) {
            lastWarning = why;
            LOG.warn("queue {} waits in {}: {}", key.group(), partition.id(), why.message());
        }
    }

    void requestDownload(long offset) {
        downloads = queues.downloads(key);
        downloads.onMissed(
                key,
                offset,
                () -> {
                    var isLoaded = new CompletableFuture<Boolean>();
                    partition.loop().execute(() -> download(offset, isLoaded));
                    return isLoaded;
                },
                () -> partition.loop().execute(this::step));
    }

    /** Each attempt uses the current tier, because the objects of an earlier one may be deleted. */
    private void download(long offset, CompletableFuture<Boolean> isLoaded) {
        try {
            isLoaded.complete(
                    refresh()
                            && view.records().read(offset, 1, view.highWatermark(), true)
                                    instanceof LogSlice);
        } catch (NotLoadedException e) {
            e.whenSettled(() -> partition.loop().execute(() -> download(offset, isLoaded)));
        } catch (IOException e) {
            isLoaded.complete(false);
        }
    }

    /** Another partition may have records that the workers can take. */
    private void endTurn() {
        if (downloads != null) {
            downloads.onIdle(key);
        }
    }

    Rejection onUnreadable(IOException e) {
        partition.onUnreadable(e);
        return new Rejection(
                e instanceof RemoteStorageException remote && remote.isPermanent()
                        ? ErrorCode.CORRUPT_MESSAGE
                        : ErrorCode.KAFKA_STORAGE_ERROR,
                partition.id() + " cannot be read: " + e.getMessage());
    }

    private void deliver(
            QueueFetch fetch, AcquireOptions options, QueueDelivery delivery, int sentBytes) {
        if (!fetch.offer(options, delivery)) {
            returnUndelivered(options.holder(), delivery);
            return;
        }
        Consumer<@Nullable Rejection> confirm =
                error -> {
                    var result = new QueueFetch.Result(key, error == null ? delivery : null, error);
                    if (fetch.add(result) && error == null) {
                        queues.countDelivered(delivery.acquired().records());
                        partition.traffic().onFetched(false, false, sentBytes);
                    } else {
                        returnUndelivered(options.holder(), delivery);
                    }
                    fetch.confirm();
                };
        if (!writes.hasLease()) {
            writes.onChange();
            whenStored(confirm);
        } else if (mustReplicateBeforeDelivery()) {
            whenStored(confirm);
        } else {
            confirm.accept(null);
        }
    }

    /**
     * An ordered queue replicates acknowledgements before it delivers. Otherwise a new leader could
     * redeliver a record after a later one with the same key.
     */
    private boolean mustReplicateBeforeDelivery() {
        return state.settings().isOrdered();
    }

    void returnUndelivered(String holder, QueueDelivery delivery) {
        countRate(-delivery.acquired().records());
        delivery.acquired()
                .returns()
                .forEach(each -> state.applyToHeld(holder, each, ports.stopwatchMs()));
    }

    void releaseAll(String holder) {
        lastFetchMs.remove(holder);
        state.releaseAll(holder, ports.stopwatchMs());
    }

    QueueResult reset(long offset) {
        if (offset < 0 || offset > view.highWatermark()) {
            return QueueResult.failed(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "offset %d is outside %s: use %d to %d"
                            .formatted(
                                    offset,
                                    partition.id(),
                                    view.startOffset(),
                                    view.highWatermark()));
        }
        return replace(
                Snapshot.startingAt(
                        Math.max(offset, view.startOffset()),
                        view.log().leaderEpochs(),
                        ports.clock().nowMs()));
    }

    /**
     * Takes the state that the queue has in the source of its topic. The promotion fences this, as
     * it does the mirror's records.
     *
     * @param version orders the snapshots of several mirrors
     */
    QueueResult importState(byte[] snapshot, long version) {
        MetadataImage image = queues.image();
        if (!MirrorConfigs.isMirrored(image, partition.id().topic())) {
            return QueueResult.failed(
                    ErrorCode.OFFSET_NOT_AVAILABLE,
                    "%s is not mirrored, so its queues cannot be replaced"
                            .formatted(partition.id()));
        }
        if (version < importedVersion) {
            return QueueResult.failed(
                    ErrorCode.OFFSET_NOT_AVAILABLE,
                    "another mirror has copied a later state: read the source again");
        }
        try {
            Snapshot stored = Snapshot.of(snapshot);
            importedVersion = version;
            return replace(stored);
        } catch (UnreadableMetadata e) {
            return QueueResult.failed(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Makes the records from an offset on unfinished again. Unlike a reset, it finishes none.
     *
     * @param keyHash null for all records
     * @param offset negative only ends the key's delays
     */
    QueueResult rewind(long offset, @Nullable Long keyHash) {
        long from = offset < 0 ? SharePartition.NONE : Math.max(offset, view.startOffset());
        if (keyHash != null) {
            rewinds++;
            return state.rewindKey(keyHash, from);
        }
        if (from == SharePartition.NONE) {
            return state.endDelays();
        }
        if (from >= state.frontier()) {
            return QueueResult.UNCHANGED;
        }
        noteChange();
        return replace(
                state.snapshot(
                                view.log().leaderEpochs(),
                                ports.stopwatchMs(),
                                ports.clock().nowMs())
                        .before(from));
    }

    QueueResult redrive(long offset) {
        rewinds++;
        return deadLetters.redrive(offset);
    }

    /** It counts once the state is stored, which otherwise omits skipped offsets. */
    QueueStart start() {
        int known = rewinds;
        writes.onChange();
        return new QueueStart(
                state.startOffset(), () -> !isClosed && !isDeleted && rewinds == known);
    }

    private QueueResult replace(Snapshot next) {
        rewinds++;
        remoteFailure = null;
        state.close();
        state = restored(next);
        reportedTotals = state.totals();
        writes.onChange();
        return QueueResult.DONE;
    }

    void delete() {
        isDeleted = true;
        writes.onChange();
    }

    private void close() {
        if (!isClosed) {
            isClosed = true;
            timer.cancel();
            endTurn();
            queues.onClosed(this);
            partition.pendingFetches().remove(wake);
            memory.release();
            state.close();
            Rejection reason = QueueStateLoad.notLeading(partition);
            writes.close(reason);
            waiting.forEach(fetch -> fetch.fail(key, reason));
            waiting.clear();
            afterScan.forEach(visit -> visit.done.run());
        }
    }

    /** Null if they need the disk. The retry then runs later, on any thread. */
    @Nullable QueueCounts counts(Runnable retry) {
        try {
            return gauge.counts(this, ports.clock().nowMs(), problem(), retry);
        } catch (ColdReadException e) {
            return null;
        }
    }

    /** Whether the next delivery must first track more records of the log. */
    private boolean needsRecords() {
        return state.ready() == 0 && state.frontier() < QueueScan.endOffset(view, state.settings());
    }

    private @Nullable String problem() {
        if (remoteFailure != null && !isScanning) {
            return remoteFailure.message();
        }
        if (backlogs.problem() != null) {
            return backlogs.problem();
        }
        boolean isStalled =
                needsRecords()
                        && memory.remainingCapacity(state)
                                < (state.settings().isOrdered()
                                        ? QueueScan.DECODED_RECORDS_MIN
                                        : 1);
        return isStalled && deadLetters.problem() == null
                ? "the broker has no memory for more than %d locked and waiting records (pool queue_state): increase TAFFRAIL_HEAP"
                        .formatted(state.tracked())
                : deadLetters.problem();
    }
}
