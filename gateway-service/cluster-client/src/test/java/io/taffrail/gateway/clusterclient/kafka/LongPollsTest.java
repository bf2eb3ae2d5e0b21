package io.taffrail.gateway.clusterclient.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader.Fetched;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.kafka.Leaders.Leader;
import io.taffrail.gateway.clusterclient.kafka.LongPolls.Poll;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.BatchLimit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class LongPollsTest implements LongPolls.Port, Clock {

    private static final Leader LEADER =
            new Leader(new NodeAddress("broker", 1), new UUID(1, 2), 0, Duty.serves(1));

    private final LongPolls polls = new LongPolls(this, Isolation.UNCOMMITTED, this);
    private final List<String> requests = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private CompletableFuture<CallResult<FetchResponseData>> inFlight;
    private Fetched alone = new Fetched(ByteBuffer.allocate(9), 50, 0);
    private long nowMs;

    @Override
    public CompletableFuture<CallResult<FetchResponseData>> send(FetchRequestData request) {
        if (request.sessionEpoch() < 0) {
            requests.add("interrupt");
            return new CompletableFuture<>();
        }
        var text = new StringBuilder("epoch " + request.sessionEpoch());
        request.topics()
                .forEach(topic ->
                        topic.partitions()
                                .forEach(each ->
                                        text.append(
                                                " "
                                                        + each.partition()
                                                        + "@"
                                                        + each.fetchOffset())));
        request.forgottenTopicsData()
                .forEach(topic -> text.append(" forget " + topic.partitions()));
        requests.add(text.toString());
        inFlight = new CompletableFuture<>();
        return inFlight;
    }

    @Override
    public CompletableFuture<CallResult<Fetched>> fetchAlone(Poll poll) {
        requests.add("alone " + poll.partition().partition() + "@" + poll.offset());
        return CompletableFuture.completedFuture(CallResult.of(alone));
    }

    @Override
    public void linger(Runnable task) {
        timers.add(task);
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public long nanoTime() {
        return nowMs * 1_000_000;
    }

    private CompletableFuture<CallResult<Fetched>> poll(int partition, long offset) {
        var poll =
                new Poll(
                        new TopicPartition("t", partition),
                        LEADER,
                        offset,
                        100,
                        BatchLimit.NONE,
                        nanoTime() + 1_000_000_000,
                        new CompletableFuture<>());
        polls.add(poll);
        return poll.result();
    }

    private static PartitionData data(int partition, long highWatermark, int bytes) {
        return new PartitionData()
                .setPartitionIndex(partition)
                .setHighWatermark(highWatermark)
                .setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(bytes)));
    }

    private void respond(PartitionData... partitions) {
        inFlight.complete(
                CallResult.of(
                        new FetchResponseData()
                                .setSessionId(7)
                                .setResponses(
                                        List.of(
                                                new FetchableTopicResponse()
                                                        .setTopicId(WireIds.wire(LEADER.topicId()))
                                                        .setPartitions(List.of(partitions))))));
    }

    private static String result(CompletableFuture<CallResult<Fetched>> poll) {
        return poll.isDone()
                ? poll.join()
                        .fold(
                                fetched ->
                                        fetched.batches().remaining()
                                                + " bytes, end "
                                                + fetched.endOffset(),
                                why -> why.reason().name())
                : "waits";
    }

    @Test
    void newPollsInterruptOnceAndOnlyChangesAreSent() {
        var quiet = poll(0, 5);
        var busy = poll(1, 0);
        poll(2, 0);
        respond(data(0, 5, 0));
        respond(data(1, 3, 70), data(2, 1, 20));
        poll(1, 3);
        timers.forEach(Runnable::run);

        assertThat(result(busy)).isEqualTo("70 bytes, end 3");
        assertThat(result(quiet)).isEqualTo("waits");
        assertThat(requests)
                .containsExactly(
                        "epoch 0 0@5", "interrupt", "epoch 1 1@0 2@0", "epoch 2 1@3 forget [2]");
    }

    @Test
    void aPollEndsAtItsDeadlineWithTheOffsetsLastReported() {
        var quiet = poll(0, 5);
        respond(data(0, 5, 0));
        nowMs += 1_000;
        respond();

        assertThat(result(quiet)).isEqualTo("0 bytes, end 5");
    }

    /** A reader would take the empty result for compacted offsets, and skip them. */
    @Test
    void aBatchThatDidNotFitIntoTheResponseIsFetchedAlone() {
        var large = poll(0, 5);
        respond(data(0, 50, 0));

        assertThat(result(large)).isEqualTo("9 bytes, end 50");
    }

    @Test
    void aReaderThatIsBehindDoesNotWaitForOneAtTheEnd() {
        var atEnd = poll(0, 50);

        assertThat(result(poll(0, 5))).isEqualTo("9 bytes, end 50");
        assertThat(result(atEnd)).isEqualTo("waits");
    }

    @Test
    void recordsGoOnlyToTheReadersOfTheirOffset() {
        alone = new Fetched(ByteBuffer.allocate(0), 5, 0);
        var first = poll(0, 5);
        var ahead = poll(0, 8);
        respond(data(0, 5, 0));
        respond(data(0, 6, 30));

        assertThat(result(first)).isEqualTo("30 bytes, end 6");
        assertThat(result(ahead)).isEqualTo("waits");
        assertThat(requests.getLast()).isEqualTo("epoch 2 0@8");
    }

    @Test
    void aLostSessionIsReplacedAndALostConnectionIsReported() {
        var poll = poll(0, 5);
        respond(data(0, 5, 0));
        inFlight.complete(
                CallResult.of(
                        new FetchResponseData()
                                .setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code())));
        assertThat(requests.getLast()).isEqualTo("epoch 0 0@5");

        inFlight.complete(CallResult.failure(ErrorCode.NETWORK_EXCEPTION, "closed"));
        assertThat(result(poll)).isEqualTo("NETWORK_EXCEPTION");
    }

    @Test
    void aPollEndsWhenTheLogStartRises() {
        var quiet = poll(0, 5);
        respond(data(0, 5, 0).setLogStartOffset(0));
        assertThat(result(quiet)).isEqualTo("waits");
        respond(data(0, 5, 0).setLogStartOffset(3));
        assertThat(result(quiet)).isEqualTo("0 bytes, end 5");
    }
}
