package io.taffrail.simulation.gateway;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.GroupOptions.Ack;
import io.taffrail.gateway.consume.GroupSubscription;
import io.taffrail.gateway.stream.EncodedRecords;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.ReadWindow;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.Violation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A socket or event stream: a bounded queue in the gateway, and one in the network from which the
 * client reads. A WebSocket has the gateway's {@link ReadWindow}, with messages as positions.
 */
final class SimSocket extends SimSink implements GroupSubscription.AssignmentListener {
    private static final int CAPACITY = 6;
    private static final long INACTIVITY_MS = 45_000;
    private static final long COMMIT_MS_MAX = 1_000;

    private final SimProcess gateway;
    private final SimMemberCalls calls;
    private final ReadLedger ledger;
    private final MemberSimulation run;
    private final Kind kind;
    private final int bufferBytes;
    private final long delayNs;
    private final DeliveryChecker checker;
    private final ReadWindow window;
    private final Queue<Frame> unwritten = new ArrayDeque<>();
    private final Queue<Frame> written = new ArrayDeque<>();
    private Runnable onRoom = () -> {};
    private boolean isOpen = true;
    private long acceptedFrames;
    private long bufferedBytes;
    private long lastActivityNs;
    private long pingedNs;

    /** The end offsets that the client has read. */
    private final Map<TopicPartition, Long> readEnds = new HashMap<>();

    /** Partitions whose earlier confirmations a revocation or a reset has made irrelevant. */
    private final Set<TopicPartition> interrupted = new HashSet<>();

    private boolean wasUnpaced;

    enum Kind {
        WEBSOCKET,
        WEBSOCKET_WITHOUT_PONGS,
        HTTP_STREAM
    }

    /** Either a message or a ping. */
    private record Frame(@Nullable Message message, ReadWindow.@Nullable Ping ping, int bytes) {}

    /** A message to the client, which may resume at its position. */
    sealed interface Message {
        ResumeToken position();

        record Assigned(Set<TopicPartition> partitions, ResumeToken position) implements Message {}

        record Received(TopicPartition partition, long offset, long value, ResumeToken position)
                implements Message {}
    }

    SimSocket(
            MemberSimulation run,
            SimProcess gateway,
            SimMemberCalls calls,
            Kind kind,
            Random random) {
        this.run = run;
        this.gateway = gateway;
        this.calls = calls;
        this.ledger = run.ledger;
        this.kind = kind;
        this.bufferBytes = MemberSimulation.logUniform(random, 100, 4 << 20);
        this.delayNs = MemberSimulation.logUniform(random, 1, 200) * SimDeployment.MS;
        this.checker = new DeliveryChecker(run);
        this.window = new ReadWindow(new SimClock(run.cluster.scheduler));
        this.lastActivityNs = run.cluster.scheduler.nowNs();
        if (run.mode != MemberSimulation.Mode.WITHOUT_GROUP) {
            window.joinGroup();
        }
        if (kind == Kind.HTTP_STREAM) {
            stopPacing();
        } else {
            ping();
        }
    }

    /** The gateway's periodic checks. A simulated client never pauses as long as the timeout. */
    void tick() {
        if (window.isFirstPongOverdue()) {
            stopPacing();
            resume();
        }
        long nowNs = run.cluster.scheduler.nowNs();
        long inactiveMs = (nowNs - lastActivityNs) / SimDeployment.MS;
        if (isOpen
                && !wasUnpaced
                && kind == Kind.WEBSOCKET
                && inactiveMs > window.inactivityMsMax(INACTIVITY_MS)) {
            run.cluster.scheduler.fail(
                    new Violation(
                            "a client that keeps reading was dropped after %d ms", inactiveMs));
        }
        if (kind != Kind.HTTP_STREAM && nowNs - pingedNs > INACTIVITY_MS / 3 * SimDeployment.MS) {
            pingedNs = nowNs;
            ping();
        }
    }

    private void stopPacing() {
        wasUnpaced = true;
        window.stopPacing();
    }

    /** A client without pongs that does not acknowledge asks for commits on sending. */
    Ack ack() {
        if (run.mode == MemberSimulation.Mode.MANUAL
                || run.mode == MemberSimulation.Mode.TRANSACTIONAL) {
            return Ack.MANUAL;
        }
        return kind == Kind.WEBSOCKET ? Ack.AUTO : Ack.SENT;
    }

    /** Commits on sending guarantee only that a record was written to the connection. */
    private void onWritten(Frame frame) {
        if (ack() == Ack.SENT
                && run.mode == MemberSimulation.Mode.AUTOMATIC
                && frame.message() instanceof Message.Received record) {
            ledger.consumed(record.value());
        }
    }

    private void ping() {
        unwritten.add(new Frame(null, window.ping(++acceptedFrames), 0));
        flush();
    }

    private boolean pingIfDue() {
        boolean isDue = kind != Kind.HTTP_STREAM && window.isPingDue();
        if (isDue) {
            ping();
        }
        return isDue;
    }

    /** Checked only in runs without faults, which can delay a commit for any time. */
    private void expectCommit(Map<TopicPartition, Long> confirmedEnds) {
        if (run.hasFaults || run.outlivesTopic || run.mode != MemberSimulation.Mode.AUTOMATIC) {
            return;
        }
        UUID topicId = run.topicId();
        gateway.after(
                COMMIT_MS_MAX * SimDeployment.MS,
                () ->
                        confirmedEnds.forEach((partition, end) -> {
                            long committed = ledger.committed(topicId, partition.partition());
                            if (isOpen && !interrupted.contains(partition) && committed < end) {
                                run.cluster.scheduler.fail(
                                        new Violation(
                                                "%s was confirmed up to %d, but its commit is still %d",
                                                partition, end, committed));
                            }
                        }));
    }

    private void pong(ReadWindow.Ping ping, Map<TopicPartition, Long> confirmedEnds) {
        if (isOpen && window.pong(ping)) {
            expectCommit(confirmedEnds);
            lastActivityNs = run.cluster.scheduler.nowNs();
            pingIfDue();
            resume();
        }
    }

    private void resume() {
        flush();
        onRoom.run();
    }

    void onRoom(Runnable task) {
        onRoom = task;
    }

    boolean hasKeptSession() {
        return calls.hasKeptSession();
    }

    /** The next message for the client, or null. */
    @Nullable Message read() {
        Message next = null;
        while (next == null && !written.isEmpty()) {
            Frame frame = written.remove();
            bufferedBytes -= frame.bytes();
            next = frame.message();
            ReadWindow.Ping ping = frame.ping();
            if (kind == Kind.WEBSOCKET && ping != null) {
                Map<TopicPartition, Long> confirmedEnds = new HashMap<>(readEnds);
                gateway.after(delayNs, () -> pong(ping, confirmedEnds));
            }
            if (next instanceof Message.Received record) {
                readEnds.put(record.partition(), record.offset() + 1);
            }
        }
        if (!unwritten.isEmpty()) {
            gateway.after(0, this::resume);
        }
        return next;
    }

    /** Closes the connection. Frames that the gateway has not written are lost. */
    void close() {
        isOpen = false;
    }

    private void send(Message message, int bytes) {
        acceptedFrames++;
        unwritten.add(new Frame(message, null, bytes));
    }

    @Override
    public void assigned(Set<TopicPartition> partitions, ResumeToken position) {
        partitions.forEach(partition -> ledger.assigned(this, partition.partition()));
        send(new Message.Assigned(partitions, position), 0);
    }

    @Override
    public void revoked(Set<TopicPartition> partitions) {
        interrupted.addAll(partitions);
    }

    @Override
    public void reset(TopicPartition partition, long fromOffset, long toOffset) {
        interrupted.add(partition);
    }

    /** Sends the first event id of a stream without a group. */
    void opened(ResumeToken start) {
        send(new Message.Assigned(start.nextOffsets().keySet(), start), 0);
    }

    @Override
    public boolean hasRoom() {
        flush();
        return unwritten.size() < CAPACITY && window.hasRoom(window.sentRecords());
    }

    @Override
    public int records(
            FetchedChunk chunk, EncodedRecords records, int from, int to, Subscription resume) {
        checker.checkTurns(chunk, resume);
        for (int i = from; i < to; i++) {
            if (!hasRoom()) {
                return i;
            }
            checker.checkNotPurged(chunk.partition(), chunk.offset(i));
            ledger.delivered(this, chunk.partition().partition());
            ResumeToken token = resume.resumeToken();
            Map<TopicPartition, Long> next = new HashMap<>(token.nextOffsets());
            next.put(chunk.partition(), chunk.offset(i) + 1);
            String json =
                    new String(
                            records.bytes(),
                            records.start(i),
                            records.length(i, i + 1),
                            StandardCharsets.UTF_8);
            send(parse(json, token.at(next)).getFirst(), json.length());
            window.sent(1, json.length());
            if (pingIfDue()) {
                return i + 1;
            }
        }
        return to;
    }

    private static final Pattern RECORD =
            Pattern.compile("\"partition\":(\\d+),\"offset\":(\\d+),.*?\"value\":(\\d+)");

    static List<Message.Received> parse(String json, ResumeToken position) {
        return RECORD.matcher(json)
                .results()
                .map(found ->
                        new Message.Received(
                                new TopicPartition(
                                        MemberSimulation.TOPIC, Integer.parseInt(found.group(1))),
                                Long.parseLong(found.group(2)),
                                Long.parseLong(found.group(3)),
                                position))
                .toList();
    }

    @Override
    public void flush() {
        while (isOpen && bufferedBytes < bufferBytes && !unwritten.isEmpty()) {
            Frame frame = unwritten.remove();
            written.add(frame);
            bufferedBytes += frame.bytes();
            onWritten(frame);
        }
        while (window.takeReadyTask(acceptedFrames - unwritten.size()) instanceof Runnable task) {
            task.run();
        }
    }

    @Override
    public boolean needsFlush() {
        return kind == Kind.HTTP_STREAM;
    }

    @Override
    public void whenRead(Runnable task) {
        if (ack() == Ack.SENT) {
            window.awaitWrite(acceptedFrames, this, task);
        } else {
            window.awaitRead(acceptedFrames, this, task);
        }
        pingIfDue();
        flush();
    }
}
