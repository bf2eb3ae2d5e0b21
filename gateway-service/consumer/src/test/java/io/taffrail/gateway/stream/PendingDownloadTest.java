package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.protocol.wire.ErrorDetail;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The gateway's reads while a broker's download of offsets 0 and 1 does not end. */
class PendingDownloadTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int LONG_MS = 60_000;

    private final MemoryCluster cluster = new MemoryCluster();
    private final AtomicInteger waitsAtBroker = new AtomicInteger();
    private final AtomicInteger attempts = new AtomicInteger();
    private final Runnable endDownload;

    PendingDownloadTest() {
        cluster.addTopic("orders", 1);
        cluster.appendInTransaction(ORDERS, 1, "a", "b");
        cluster.endTransaction(ORDERS, 1, true);
        var tier = new TierImage(1, 0, 2, 0, new TierImage.Index(0, 1, 1), 100, 1_000, 1_000);
        cluster.apply(new MetadataEvent.TierChanged(cluster.image().topic("orders").id(), 0, tier));
        endDownload =
                cluster.intercept(
                        FetchRequestData.class,
                        (request, onward) -> {
                            if (request.topics().isEmpty()
                                    || request.topics()
                                                    .getFirst()
                                                    .partitions()
                                                    .getFirst()
                                                    .fetchOffset()
                                            >= 2) {
                                return onward.get();
                            }
                            attempts.incrementAndGet();
                            waitsAtBroker.addAndGet(request.maxWaitMs());
                            var pending = new PartitionData().setHighWatermark(-1);
                            ErrorDetail.addTo(pending, "being downloaded");
                            var topic =
                                    new FetchableTopicResponse()
                                            .setTopicId(request.topics().getFirst().topicId())
                                            .setPartitions(List.of(pending));
                            return CompletableFuture.<ApiMessage>completedFuture(
                                    new FetchResponseData().setResponses(List.of(topic)));
                        });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aReadThatCannotWaitLongerIsNotCaughtUp() {
        for (int waitMs : new int[] {0, 50}) {
            assertThat(new ReadCursor(cluster, ORDERS, 0).read(1_000, waitMs).join())
                    .isInstanceOfSatisfying(
                            Read.NotAvailable.class,
                            read ->
                                    assertThat(read.why().message())
                                            .isEqualTo("reading orders-0: being downloaded"));
        }
        assertThat(attempts.get()).isBetween(2, 15);
    }

    @Test
    void aWaitingReadDoesNotKeepOthersFromTheEndOfItsPartition() {
        var old = new ReadCursor(cluster, ORDERS, 0).readStored(1_000, LONG_MS);
        await().until(() -> attempts.get() > 2);

        var tail = new ReadCursor(cluster, ORDERS, 3).read(1_000, LONG_MS);
        cluster.appendInTransaction(ORDERS, 1, "c");

        assertThat(tail.join()).isInstanceOf(Read.Records.class);
        assertThat(old).isNotDone();
        assertThat(waitsAtBroker).hasValue(0);
        endDownload.run();
        assertThat(old.join()).isInstanceOf(Read.Records.class);
    }
}
