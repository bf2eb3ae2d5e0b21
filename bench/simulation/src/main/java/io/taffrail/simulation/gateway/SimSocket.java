package io.taffrail.simulation.gateway;

import io.taffrail.gateway.consume.GroupSubscription;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.stream.EncodedRecords;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.RecordSink;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.Violation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A socket or event stream: a bounded queue in the gateway, and one in the network from which the
 * client reads.
 */
final class SimSocket implements RecordSink, GroupSubscription.Notices {
    private static final int CAPACITY = 6;

    private final SimProcess gateway;
    private final SimMemberCalls calls;
    private final ReadLedger ledger;
    private final boolean isConsumedWhenWritten;
    private final Queue<Runnable> unwritten = new ArrayDeque<>();
    private final Queue<Message> written = new ArrayDeque<>();
    private Runnable onRoom = () -> {};
    private boolean isOpen = true;

    /** What a client receives; it may resume at the position. */
    sealed interface Message {
        ResumeToken position();

        record Assigned(Set<TopicPartition> partitions, ResumeToken position) implements Message {}

        record Received(TopicPartition partition, long offset, long value, ResumeToken position)
                implements Message {}
    }

    SimSocket(
            SimProcess gateway,
            SimMemberCalls calls,
            ReadLedger ledger,
            boolean isConsumedWhenWritten) {
        this.gateway = gateway;
        this.calls = calls;
        this.ledger = ledger;
        this.isConsumedWhenWritten = isConsumedWhenWritten;
    }

    void onRoom(Runnable task) {
        onRoom = task;
    }

    boolean hasKeptSession() {
        return calls.hasKeptSession();
    }

    /** The next message for the client, or null. */
    @Nullable Message read() {
        Message next = written.poll();
        if (!unwritten.isEmpty()) {
            gateway.after(
                    0,
                    () -> {
                        flush();
                        onRoom.run();
                    });
        }
        return next;
    }

    /** What the gateway has not written by now is lost. */
    void close() {
        isOpen = false;
    }

    private void send(Message message) {
        unwritten.add(() -> {
            written.add(message);
            if (isConsumedWhenWritten && message instanceof Message.Received record) {
                ledger.consumed(record.value());
            }
        });
    }

    @Override
    public void assigned(Set<TopicPartition> partitions, ResumeToken position) {
        partitions.forEach(partition -> ledger.assigned(this, partition.partition()));
        send(new Message.Assigned(partitions, position));
    }

    /** The first id of a stream without a group. */
    void opened(ResumeToken start) {
        send(new Message.Assigned(start.nextOffsets().keySet(), start));
    }

    @Override
    public boolean hasRoom() {
        flush();
        return unwritten.size() < CAPACITY;
    }

    @Override
    public int records(
            FetchedChunk chunk, EncodedRecords records, int from, int to, Subscription resume) {
        int end = Math.clamp(from + CAPACITY - unwritten.size(), from, to);
        for (int i = from; i < end; i++) {
            ledger.handed(this, chunk.partition().partition());
            ResumeToken token = resume.resumeToken();
            Map<TopicPartition, Long> next = new HashMap<>(token.nextOffsets());
            next.put(chunk.partition(), chunk.offset(i) + 1);
            String json =
                    new String(
                            records.bytes(),
                            records.start(i),
                            records.length(i, i + 1),
                            StandardCharsets.UTF_8);
            send(parse(json, token.at(next)).getFirst());
        }
        return end;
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
        while (isOpen && written.size() < CAPACITY && !unwritten.isEmpty()) {
            unwritten.remove().run();
        }
    }

    @Override
    public void whenSent(Runnable task) {
        unwritten.add(task);
        flush();
    }

    @Override
    public void moved(Subscription resume) {}

    @Override
    public void caughtUp() {}

    @Override
    public void skipped(TopicPartition partition, long count) {
        throw new Violation("%d records of %s were skipped", count, partition);
    }

    @Override
    public void reset(TopicPartition partition, long fromOffset, long toOffset) {}

    @Override
    public void refused(Rejected rejected) {
        if (!rejected.reason().isUnknownTopic()) {
            throw new Violation("a stream ended: %s", rejected);
        }
    }

    @Override
    public void tooSlow() {
        throw new Violation("a slow stream was closed");
    }

    @Override
    public void idle() {}

    @Override
    public boolean hasSignsOfLife() {
        return false;
    }
}
