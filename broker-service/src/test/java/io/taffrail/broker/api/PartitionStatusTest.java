package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.LoneBroker;
import io.taffrail.protocol.wire.PartitionStatus;
import io.taffrail.protocol.wire.PartitionStatus.Follower;
import io.taffrail.protocol.wire.PartitionStatusRequest;
import io.taffrail.protocol.wire.PartitionStatusResponse;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The replica offsets that a leader reports for one partition, over a connection. */
class PartitionStatusTest {

    @TempDir Path root;

    private LoneBroker broker;
    private OneHandler handler;

    @BeforeEach
    void start() throws Exception {
        broker = new LoneBroker(root);
        handler = new OneHandler(new PartitionStatusHandler(broker.partitions()));
    }

    @AfterEach
    void close() {
        handler.close();
    }

    @Test
    void eachReplicaIsReportedWithItsOffset() throws Exception {
        broker.append(5);
        broker.otherHasAll();
        broker.append(3);

        PartitionStatus standing = ask(LoneBroker.TOPIC, 0).status();

        int epoch = broker.leaderEpoch();
        var other = new Follower(LoneBroker.OTHER, 5);
        assertThat(standing).isEqualTo(new PartitionStatus(epoch, 8, 8, 5, List.of(other)));
        broker.otherHasAll();
        assertThat(ask(LoneBroker.TOPIC, 0).status().highWatermark()).isEqualTo(8);
    }

    @Test
    void aFollowerThatHasNotFetchedHasNoOffset() throws Exception {
        broker.append(5);
        assertThat(ask(LoneBroker.TOPIC, 0).status().followers())
                .containsExactly(new Follower(LoneBroker.OTHER, -1));
    }

    @Test
    void aNonLeaderRejectsTheRequest() throws Exception {
        broker.elect(LoneBroker.OTHER);
        assertThat(ask(LoneBroker.TOPIC, 0).errorCode())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(ask("another", 0).errorCode())
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    private PartitionStatusResponse ask(String topic, int partition) throws Exception {
        return handler.ask(
                new PartitionStatusRequest(topic, partition), PartitionStatusResponse.class);
    }
}
