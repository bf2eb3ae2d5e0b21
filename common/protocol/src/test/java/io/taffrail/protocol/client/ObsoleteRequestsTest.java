package io.taffrail.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.ClusterCreated;
import io.taffrail.kernel.metadata.MetadataEvent.NodeFenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 1 and gateway 1001 share a process that accepts connections, and never responds. */
class ObsoleteRequestsTest {

    private static final UUID TOPIC = new UUID(7, 7);
    private static final List<Integer> REPLICAS = List.of(1, 2);

    private final NodeClient client =
            new NodeClient(new ClientConfig("test", 1, 2_000, 30_000, 1 << 20, 16));
    private MetadataImage image = MetadataImage.EMPTY;
    private ServerSocket frozen;

    @BeforeEach
    void start() throws IOException {
        frozen = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
        apply(new ClusterCreated("cluster"));
        for (int id : List.of(1, 1001)) {
            apply(
                    new NodeRegistered(
                            new NodeImage(
                                    id,
                                    NodeRole.of(id),
                                    1,
                                    new UUID(0, id),
                                    List.of(
                                            new Endpoint(
                                                    Endpoint.KAFKA,
                                                    "127.0.0.1",
                                                    frozen.getLocalPort())),
                                    null,
                                    false,
                                    false,
                                    List.of())));
        }
        apply(
                new TopicCreated(
                        new TopicImage(
                                TOPIC,
                                "t",
                                false,
                                List.of(
                                        PartitionImage.created(0, REPLICAS, REPLICAS)
                                                .withCoordinator(1001),
                                        PartitionImage.created(1, REPLICAS, REPLICAS)))));
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        frozen.close();
    }

    @Test
    void aRequestEndsWhenTheLastOfItsPartitionsHasMoved() {
        var one = ask(client.during(Duty.leads(1, TOPIC, 0)));
        var both =
                ask(
                        client.during(
                                Duty.any(
                                        List.of(
                                                Duty.leads(1, TOPIC, 0),
                                                Duty.leads(1, TOPIC, 1)))));

        change(image.partition(TOPIC, 0).withLeader(2, REPLICAS, List.of()));
        assertThat(one.exceptionNow()).isInstanceOf(NodeUnavailable.class);
        assertThat(both).isNotDone();

        change(image.partition(TOPIC, 1).withLeader(2, REPLICAS, List.of()));
        assertThat(both).isCompletedExceptionally();
    }

    @Test
    void aNewCoordinatorEndsOnlyTheRequestsForTheCoordinator() {
        var toCoordinator = ask(client.during(Duty.coordinates("t", image.partition(TOPIC, 0))));
        var toLeader = ask(client.during(Duty.leads(1, TOPIC, 0)));

        change(image.partition(TOPIC, 0).withCoordinator(1002));

        assertThat(toCoordinator).isCompletedExceptionally();
        assertThat(toLeader).isNotDone();
    }

    @Test
    void aRequestThatWasRoutedBeforeTheFencingFailsUntilTheNodeReturns() {
        NodeClient toBroker = client.during(Duty.serves(1));
        apply(new NodeFenced(1, 1));
        assertThat(ask(toBroker)).isCompletedExceptionally();

        apply(new NodeUnfenced(1, 1));
        assertThat(ask(toBroker)).isNotDone();
    }

    @Test
    void everyRequestEndsOnceAllRolesOfTheProcessAreFenced() {
        var request = ask(client);
        apply(new NodeFenced(1, 1));
        assertThat(request).isNotDone();

        apply(new NodeFenced(1001, 1));
        assertThat(request).isCompletedExceptionally();
    }

    @Test
    void theLeaderIsLeftToReportADeletedTopic() {
        var request = ask(client.during(Duty.leads(1, TOPIC, 0)));
        apply(new TopicDeleted(TOPIC, "t"));
        assertThat(request).isNotDone();
    }

    private CompletableFuture<?> ask(NodeClient sender) {
        return sender.send(
                new NodeAddress("127.0.0.1", frozen.getLocalPort()),
                LanePurpose.READ.lane(),
                new MetadataRequestData(),
                30_000,
                MetadataResponseData.class);
    }

    private void change(PartitionImage partition) {
        apply(new PartitionChanged(TOPIC, partition, ChangeReason.LEADER_ELECTED));
    }

    /** Returns when the client's only thread for records has handled the consequences. */
    private void apply(MetadataEvent event) {
        image = image.evolve(event, image.appliedIndex() + 1);
        client.follow(image);
        CompletableFuture.runAsync(() -> {}, client.eventLoop()).join();
    }
}
