package io.taffrail.broker.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.PartitionId;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.DeadLetter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Letter N belongs to queue N modulo the number of queues, and refers to offset 1,000 + N. */
class DeadLetterReaderTest {

    private static final UUID TOPIC = new UUID(0, 1);
    private static final PartitionId LETTERS = new PartitionId("dlq.queues", new UUID(0, 2), 0);
    private static final PartitionId OTHER = new PartitionId("dlq.webhooks", new UUID(0, 3), 0);
    private static final int BATCH_LETTERS = 100;

    private record Read(PartitionId id, long offset, CompletableFuture<ByteBuffer> response) {}

    private final ArrayDeque<Read> inFlight = new ArrayDeque<>();
    private final List<Read> answered = new ArrayList<>();
    private final DeadLetterReader reader =
            new DeadLetterReader(
                    (id, offset) -> {
                        inFlight.add(new Read(id, offset, new CompletableFuture<>()));
                        return inFlight.getLast().response;
                    },
                    Runnable::run);
    private int queues = 2;

    @ParameterizedTest
    @ValueSource(ints = {3, 350, 3_500})
    void anyNumberOfQueuesSharesOnePassAndOneResponse(int count) {
        queues = count;
        long end = 4_000;
        List<DeadLetterScan> scans = IntStream.range(0, count).mapToObj(n -> scan(n, 0)).toList();

        var done = scans.stream().map(each -> reader.readTo(LETTERS, each, end)).toList();
        respondToAll();

        assertThat(done).allMatch(each -> each.state() == Future.State.SUCCESS);
        assertThat(IntStream.range(0, count))
                .allMatch(n -> scans.get(n).heldOffsets().equals(Map.of(0, 1_000L + n)));
        assertThat(answered.size()).isLessThanOrEqualTo((int) end / BATCH_LETTERS + 1);
    }

    @Test
    void aScanThatBeginsDuringAReadMissesNoEarlierLetter() {
        DeadLetterScan ahead = scan(0, 250);
        DeadLetterScan behind = scan(1, 10);

        var _ = reader.readTo(LETTERS, ahead, 400);
        var _ = reader.readTo(LETTERS, behind, 400);
        respondToAll();

        assertThat(ahead.heldOffsets()).isEqualTo(Map.of(0, 1_250L));
        assertThat(behind.heldOffsets()).isEqualTo(Map.of(0, 1_011L));
    }

    @Test
    void aLongPartitionDoesNotDelayAnother() {
        var ofLong = reader.readTo(LETTERS, scan(0, 0), 10_000);
        var ofShort = reader.readTo(OTHER, scan(1, 0), 100);

        respond();
        respond();

        assertThat(ofShort).isCompleted();
        assertThat(ofLong).isNotDone();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnreadableBatchFailsOnlyTheScansThatNeedIt(boolean isEmpty) {
        var behind = reader.readTo(LETTERS, scan(0, 0), 400);
        DeadLetterScan ahead = scan(1, 300);
        var ofAhead = reader.readTo(LETTERS, ahead, 400);
        respond();

        CompletableFuture<ByteBuffer> response = inFlight.remove().response;
        if (isEmpty) {
            response.complete(ByteBuffer.allocate(0));
        } else {
            response.completeExceptionally(new IOException("the batch is corrupt"));
        }
        respondToAll();

        assertThat(behind).isCompletedExceptionally();
        assertThat(ofAhead).isCompleted();
        assertThat(ahead.heldOffsets()).isEqualTo(Map.of(0, 1_301L));
    }

    private static DeadLetterScan scan(int queue, long fromOffset) {
        var scan = new DeadLetterScan("queue-" + queue);
        scan.begin(fromOffset, Map.of(0, 0L), -1, TOPIC::equals);
        return scan;
    }

    private void respondToAll() {
        while (!inFlight.isEmpty()) {
            respond();
        }
    }

    private void respond() {
        assertThat(inFlight).hasSize(1);
        Read read = inFlight.remove();
        answered.add(read);
        long base = read.offset - read.offset % BATCH_LETTERS;
        var batch = new BatchWriter(Compression.NONE, 1 << 20);
        for (long offset = base; offset < base + BATCH_LETTERS; offset++) {
            var letter =
                    new DeadLetter(
                            "queue-" + offset % queues, "jobs", TOPIC, 0, 1_000 + offset, 1, "");
            batch.append(0, (byte[]) null, null, letter.headers());
        }
        ByteBuffer bytes = batch.build();
        read.response.complete(bytes.putLong(bytes.position(), base));
    }
}
