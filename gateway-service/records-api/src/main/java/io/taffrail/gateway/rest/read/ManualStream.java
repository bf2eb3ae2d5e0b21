package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupCalls.Committed;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.GroupServices;
import io.taffrail.gateway.consume.GroupSubscription;
import io.taffrail.gateway.consume.ReaderStart;
import io.taffrail.gateway.consume.ReceiptWindow;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.rest.connection.StreamConnection;
import io.taffrail.gateway.rest.read.Receipt.StreamId;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The body of a stream with {@code ack=manual}, which commits only what its client acknowledges.
 */
final class ManualStream implements StreamConnection.Body {

    /** As Kafka's default {@code max.poll.interval.ms}. */
    private static final long SILENCE_MS_MAX = 300_000;

    private static final long CHECK_MS = 5_000;

    private final GroupServices groups;
    private final SubscribeOptions options;
    private final ReaderStart.Member start;
    private final Spool spool;
    private final StreamId id;
    private final Map<StreamId, ManualStream> running;
    private final ReceiptWindow window;
    private volatile @Nullable GroupSubscription member;

    /**
     * @param running lists the stream while it is a member
     */
    ManualStream(
            GroupServices groups,
            SubscribeOptions options,
            ReaderStart.Member start,
            Spool spool,
            StreamId id,
            Map<StreamId, ManualStream> running) {
        this.groups = groups;
        this.options = options;
        this.start = start;
        this.spool = spool;
        this.id = id;
        this.running = running;
        this.window = new ReceiptWindow(groups.clock()::stopwatchMs);
    }

    @Override
    public CompletableFuture<Void> start(OutputStream out) {
        boolean isEvents = options.encoding().framing() == Framing.EVENT;
        var sink =
                new HttpStreamSink(
                        out,
                        isEvents,
                        spool,
                        new HttpStreamSink.Receipts(id, options.topics(), window));
        sink.reconnectDelay();
        GroupSubscription joined =
                groups.open(
                        options,
                        start,
                        sink,
                        new GroupSubscription.AssignmentListener() {
                            @Override
                            public void assigned(
                                    Set<TopicPartition> partitions, ResumeToken position) {
                                sink.partitions("assigned", partitions);
                            }

                            @Override
                            public void revoked(Set<TopicPartition> partitions) {
                                sink.partitions("revoked", partitions);
                                // The client may discard their records, which must not block the
                                // others.
                                grant(window.restart());
                            }
                        });
        member = joined;
        running.put(id, this);
        groups.loop().execute(() -> endWhenSilent(joined));
        return joined.start()
                .whenComplete((_, _) -> running.remove(id))
                .thenCompose(_ -> RecordStream.outcome(options, joined.runner()));
    }

    /** A client that has vanished without closing its connection must not keep its partitions. */
    private void endWhenSilent(GroupSubscription joined) {
        if (window.silentMs() >= SILENCE_MS_MAX && joined.awaitsAcknowledgement()) {
            if (joined.runner().isComplete()) {
                joined.stop();
            }
            joined.runner()
                    .fail(
                            new Rejection(
                                    ErrorCode.REQUEST_TIMED_OUT,
                                    "no record was acknowledged for %d seconds, so the member has left its group: reconnect, and acknowledge sooner"
                                            .formatted(SILENCE_MS_MAX / 1000)));
        } else if (running.containsKey(id)) {
            groups.loop().schedule(CHECK_MS, () -> endWhenSilent(joined));
        }
    }

    /** Why the caller may not acknowledge the stream's records, or null. */
    @Nullable Rejection rejection(CallerAccess caller, List<String> topics) {
        if (!options.topics().containsAll(topics)) {
            return new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "the stream of the receipts does not read %s: use its topic in the path"
                            .formatted(String.join(",", topics)));
        }
        return ReadPermission.ofSubscriber(caller, options.topics(), start.group().group())
                .rejection();
    }

    /** Commits each record with the earlier ones of its partition, and lets the stream continue. */
    CompletableFuture<CallResult<Committed>> acknowledge(List<Receipt> receipts) {
        Map<TopicPartition, Long> lastOffsets = new HashMap<>();
        long highest = 0;
        for (Receipt each : receipts) {
            if (each.topic() >= options.topics().size() || !window.hasSent(each.number())) {
                return CompletableFuture.completedFuture(
                        CallResult.failure(
                                ErrorCode.INVALID_REQUEST,
                                "the stream has not sent the receipt for offset %d of partition %d: send receipts unchanged"
                                        .formatted(each.offset(), each.partition())));
            }
            if (each.number() != Receipt.KEEP_ALIVE) {
                lastOffsets.merge(
                        new TopicPartition(options.topics().get(each.topic()), each.partition()),
                        each.offset(),
                        Math::max);
            }
            highest = Math.max(highest, each.number());
        }

        grant(window.confirm(highest));
        return Objects.requireNonNull(member).acknowledge(lastOffsets);
    }

    private void grant(long records) {
        if (records > 0) {
            Objects.requireNonNull(member)
                    .runner()
                    .submit(subscription -> subscription.credit().add(records, 0));
        }
    }

    @Override
    public void stop() {
        if (member instanceof GroupSubscription joined) {
            joined.stop();
        }
    }

    @Override
    public void inputEnded() {
        stop();
    }

    /** Unlike other streams, it has no committed records in its buffers. */
    @Override
    public void stalled() throws IOException {
        throw new IOException("the client has stopped reading");
    }
}
