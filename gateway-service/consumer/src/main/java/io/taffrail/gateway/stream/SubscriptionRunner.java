package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.stream.Subscription.Cursor;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ErasuresImage;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.DownloadTurns;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs one subscription: takes chunks from the shared ring, fetches what the ring no longer has,
 * and passes the records to the sink. It runs on the thread that calls {@link #run} or, after
 * {@link #start}, on a thread that exists only while there is work. Other threads change it through
 * {@link #submit}, whose commands run between two chunks.
 *
 * <p>No chunk is held during a wait for the receiver, so a slow subscriber uses memory only for its
 * position.
 */
public final class SubscriptionRunner {

    private static final long IDLE_NS = 1_000_000_000L;

    private final SharedFetches fetches;
    private final ClusterMetadata metadata;
    private final SubscribeOptions options;
    private final Subscription subscription;
    private final RecordSink sink;
    private volatile Predicate<String> isKept = _ -> false;
    private final SubscriptionSender sender;
    private final ChunkReader catchUpReader;
    private final TopicGrowth growth;

    private final Wakeup wakeup = new Wakeup();
    private final ConcurrentLinkedQueue<Consumer<Subscription>> commands =
            new ConcurrentLinkedQueue<>();
    private final JoinedFetches joined;
    private final Turns turns = new Turns();

    private final DownloadTurns<TopicPartition> downloads;

    private final LongSupplier nanoTime;
    private volatile boolean isStopped;
    private volatile @Nullable Rejection failure;

    /** Whether the next tick has work to do. */
    private volatile boolean isTickAwaited;

    private volatile boolean isComplete;

    private boolean mustRetry;

    private boolean hasReadPermit;
    private boolean hasEnded;
    private ErasuresImage erasures = MetadataImage.EMPTY.erasures();

    /**
     * @param nanoTime a monotonic clock for heartbeats
     */
    public SubscriptionRunner(
            SharedFetches fetches,
            ClusterMetadata metadata,
            SubscribeOptions options,
            Subscription subscription,
            RecordSink sink,
            LongSupplier nanoTime) {
        this.fetches = fetches;
        this.metadata = metadata;
        this.options = options;
        this.subscription = subscription;
        this.sink = sink;
        this.nanoTime = nanoTime;
        this.downloads = new DownloadTurns<>(() -> nanoTime.getAsLong() / 1_000_000);
        this.joined = new JoinedFetches(fetches, options.isolation(), wakeup);
        this.sender =
                new SubscriptionSender(
                        options,
                        subscription,
                        sink,
                        fetches.encodings(),
                        nanoTime,
                        () -> isStopped);
        this.catchUpReader =
                new ChunkReader(fetches.reader(options.isolation()), fetches.schemas());
        this.growth = new TopicGrowth(metadata, options, subscription);
    }

    /** Submits a change to the subscription, which the running thread applies. Any thread. */
    public void submit(Consumer<Subscription> command) {
        commands.add(command);
        wakeup.signal();
    }

    /** Whether it has ended at its limit; any thread may call. */
    public boolean isComplete() {
        return isComplete;
    }

    /** Signals that the receiver accepts more. Any thread. */
    public void onReceiverReady() {
        wakeup.signal();
    }

    /** Requests the run to stop. Any thread. */
    public void stop() {
        isStopped = true;
        wakeup.signal();
    }

    /** Requests the run to stop, and reports the error to the receiver. Any thread. */
    public void fail(Rejection why) {
        failure = why;
        wakeup.signal();
    }

    /**
     * Sends until the subscription is stopped, is complete, or cannot continue.
     *
     * @throws IOException if the receiver has disconnected
     */
    public void run() throws IOException {
        begin();
        try {
            while (work()) {
                wakeup.await();
            }
        } finally {
            leave();
        }
    }

    /**
     * As above, on threads that exist only while there is work.
     *
     * @return completes when it has ended; fails with an {@link IOException} if the receiver has
     *     disconnected
     */
    public CompletableFuture<Void> start() {
        var over = new CompletableFuture<Void>();
        wakeup.onSignal(() -> fetches.threads().execute(() -> workOn(over)));
        fetches.threads()
                .execute(() -> {
                    begin();
                    workOn(over);
                });
        return over;
    }

    private void workOn(CompletableFuture<Void> over) {
        try {
            while (work()) {
                if (wakeup.tryIdle()) {
                    // Another thread may already be running it.
                    return;
                }
            }
            leave();
            over.complete(null);
        } catch (IOException e) {
            leave();
            over.completeExceptionally(e);
        } catch (RuntimeException | Error e) {
            leave();
            over.completeExceptionally(e);
            throw e;
        }
    }

    private void begin() {
        fetches.opened(this);
        subscription.cursors().forEach(joined::join);
    }

    private void leave() {
        fetches.closed(this);
        joined.leave(_ -> true);
    }

    /** Called once a second, on any thread. Most subscriptions are not woken. */
    void tick() {
        if (isTickAwaited || growth.hasChanged() || options.permission().rejection() != null) {
            wakeup.signal();
        }
    }

    /**
     * Sends the available records.
     *
     * @return whether there may be more after the next signal
     */
    private boolean work() throws IOException {
        mustRetry = false;
        growth.follow(subscription);
        for (Subscription.Restart restart : subscription.takeRestarts()) {
            sink.recreated(restart.partition(), restart.from(), restart.to());
        }
        do {
            applyCommands();
            Rejection rejection = failure == null ? options.permission().rejection() : failure;
            if (rejection != null && !isOver()) {
                end(rejection);
            }
            if (!isOver() && !sink.hasRoom()) {
                return true;
            }
        } while (!isOver() && !mustWait() && sendRound());
        if (isOver()) {
            sink.flush();
            isComplete = subscription.isComplete();
            return false;
        }
        onIdle();
        return true;
    }

    /** A subscriber that has exceeded its quota gets the remaining records later. */
    private boolean mustWait() {
        boolean isOverQuota = options.permission().overQuota() != null;
        mustRetry |= isOverQuota;
        return isOverQuota;
    }

    private boolean isOver() {
        return isStopped || hasEnded || subscription.isComplete();
    }

    private void onIdle() throws IOException {
        sink.flush();
        if (subscription.maySend() && subscription.becameCaughtUp()) {
            sink.caughtUp();
        }
        sender.reportProgress(IDLE_NS);
        isTickAwaited = mustRetry || sender.hasUnreportedProgress() || sink.sendsHeartbeats();
    }

    private void applyCommands() {
        for (var command = commands.poll(); command != null; command = commands.poll()) {
            command.accept(subscription);
        }
        if (subscription.takeRemovals()) {
            joined.leave(Cursor::isRemoved);
            downloads.retain(
                    subscription.cursors().stream()
                                    .map(Cursor::partition)
                                    .collect(Collectors.toSet())
                            ::contains);
        }
    }

    /** Gives each partition a turn of one chunk. */
    private boolean sendRound() throws IOException {
        boolean hasWorked = false;
        List<Cursor> cursors = subscription.cursors();

        for (int i = 0; i < cursors.size(); i++) {
            if (isOver() || !subscription.maySend()) {
                return hasWorked;
            }
            if (sendNext(turns.current(cursors))) {
                hasWorked = true;
                boolean isBlocked = sender.wasBlocked();
                turns.served(isBlocked, nanoTime);
                if (isBlocked) {
                    return true;
                }
            } else {
                turns.pass();
            }
        }
        return hasWorked;
    }

    /**
     * @return whether there was something to send
     */
    private boolean sendNext(Cursor cursor) throws IOException {
        SharedFetch shared = joined.join(cursor);
        SharedFetch.Ring ring = shared.ring();
        if (endsWithTopic(cursor)) {
            return false;
        }
        Rejection why = ring.failure();
        if (why != null) {
            end(why);
            return false;
        }
        long position = cursor.position();
        if (ring.startOffset() < 0) {
            return false;
        }
        if (cursor.isNewPosition()) {
            // The shared fetch learns of a purge only with its next response.
            if (ring.covering(position) != null && !shared.refreshLogStart()) {
                mustRetry = true;
                return false;
            }
            catchUpReader.forget();
            cursor.positionChecked();
        }
        if (shared.isDeleted(position)) {
            catchUpReader.forget();
            return sendCatchUp(cursor);
        }
        if (!isOutdated(cursor, shared, ring) && ring.serves(position)) {
            subscription.joined(cursor);
            downloads.onIdle(cursor.partition());
            return send(cursor, ring.covering(position));
        }
        if (position < ring.startOffset() && subscription.fellBehind(cursor)) {
            switch (options.onSlow()) {
                case BLOCK -> {}
                case SKIP -> {
                    sink.skipped(cursor.partition(), ring.endOffset() - position);
                    subscription.moveTo(cursor, ring.endOffset());
                    return false;
                }
                case CLOSE -> {
                    hasEnded = true;
                    sink.tooSlow();
                    return false;
                }
            }
        }
        FetchedChunk encoded = catchUpReader.encoded(cursor, options.encoding());
        if (encoded == null) {
            return sendCatchUp(cursor);
        }
        send(cursor, encoded);
        onCaughtUpFrom(position, cursor, encoded);
        return true;
    }

    /** After an erasure, records that were fetched before it are fetched again. */
    private boolean isOutdated(Cursor cursor, SharedFetch shared, SharedFetch.Ring ring) {
        MetadataImage image = metadata.image();
        if (image.erasures() != erasures) {
            erasures = image.erasures();
            catchUpReader.forget();
        }
        UUID topicId = cursor.topicId();
        return topicId != null
                && shared.isOutdated(ring, cursor.position(), erasures.hiddenSequence(topicId));
    }

    /** A slow receiver takes a chunk in several parts. */
    private void onCaughtUpFrom(long position, Cursor cursor, FetchedChunk chunk) {
        long offsets = Math.max(1, chunk.nextOffset() - chunk.firstOffset());
        long sent = Math.clamp(cursor.position() - position, 0, offsets);
        downloads.onRead(cursor.partition(), Math.ceilDiv(chunk.weightBytes() * sent, offsets));
    }

    /**
     * Fetches records that the ring lacks. Only a limited number of subscriptions may hold their
     * own chunk at a time, so nothing that could block on a receiver is sent meanwhile.
     */
    private boolean sendCatchUp(Cursor cursor) throws IOException {
        if (downloads.isAwaited(cursor.partition(), cursor.position())) {
            mustRetry = true;
            return false;
        }
        Rejection rejection;
        fetches.catchUpReads().acquireUninterruptibly();
        hasReadPermit = true;
        try (var _ = catchUpReader.releasing(this::releaseReadPermit)) {
            switch (catchUpReader.covering(
                    cursor.partition(), cursor.position(), fetches.limits().fetchBytes())) {
                case CallResult.Success<FetchedChunk>(FetchedChunk chunk) -> {
                    if (!endsWithTopic(cursor)) {
                        long position = cursor.position();
                        sender.send(cursor, chunk);
                        onCaughtUpFrom(position, cursor, chunk);
                    }
                    return true;
                }
                case CallResult.Failure<FetchedChunk>(Rejection rejected) -> rejection = rejected;
            }
        } catch (CorruptBatchException e) {
            rejection = Read.corrupt(e);
        } finally {
            releaseReadPermit();
        }
        onRejected(cursor, rejection);
        return false;
    }

    private void releaseReadPermit() {
        if (hasReadPermit) {
            hasReadPermit = false;
            fetches.catchUpReads().release();
        }
    }

    private void onRejected(Cursor cursor, Rejection rejection) throws IOException {
        if (endsWithTopic(cursor)) {
            return;
        }
        if (Read.isOfStorage(rejection)) {
            var at =
                    new ReadCursor(
                            fetches.reader(options.isolation()),
                            cursor.partition(),
                            cursor.position());
            // The other partitions continue meanwhile, and no read permit is held.
            downloads.onMissed(cursor.partition(), cursor.position(), at::download, wakeup::signal);
        } else {
            downloads.onIdle(cursor.partition());
        }
        switch (Read.failure(rejection)) {
            case Read.OutOfRange _ -> reset(cursor, rejection);
            case Read.Failed _ -> end(rejection);
            // The next tick retries.
            case Read.NotAvailable _ -> mustRetry = true;
        }
    }

    /** A reset does not skip the records that a topic keeps for this group. Call before it runs. */
    public void readFor(String group) {
        isKept = topic -> RetentionHold.namedBy(metadata.image(), topic).contains(group);
    }

    private void reset(Cursor cursor, Rejection rejection) throws IOException {
        if (options.onReset() == OnReset.CLOSE) {
            end(rejection);
            return;
        }
        boolean isToEnd =
                options.onReset() == OnReset.LATEST && !isKept.test(cursor.partition().topic());
        long bound = isToEnd ? PartitionReader.LATEST : PartitionReader.EARLIEST;
        switch (fetches.reader(options.isolation()).offset(cursor.partition(), bound).join()) {
            case CallResult.Success<Long> given -> {
                sink.reset(cursor.partition(), cursor.position(), given.value());
                subscription.seek(Map.of(cursor.partition(), given.value()));
                if (isToEnd) {
                    sink.restarted(cursor.partition(), subscription);
                }
                wakeup.signal();
            }
            case CallResult.Failure<Long>(Rejection why) when Read.isRetriable(why) ->
                    mustRetry = true;
            case CallResult.Failure<Long>(Rejection why) -> end(why);
        }
    }

    /**
     * @return whether there was a chunk
     */
    private boolean send(Cursor cursor, @Nullable FetchedChunk chunk) throws IOException {
        if (chunk == null) {
            return false;
        }
        try {
            sender.send(cursor, chunk);
        } catch (CorruptBatchException e) {
            end(Read.corrupt(e));
        }
        return true;
    }

    /**
     * Checked after a read: reads use the topic name, so they may return records of a recreated
     * topic.
     */
    private boolean endsWithTopic(Cursor cursor) throws IOException {
        UUID topicId = cursor.topicId();
        if (topicId != null && metadata.image().topic(topicId) == null) {
            end(
                    new Rejection(
                            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                            "topic " + cursor.partition().topic() + " was deleted"));
        }
        return hasEnded;
    }

    private void end(Rejection rejection) throws IOException {
        hasEnded = true;
        sink.rejected(rejection);
    }
}
