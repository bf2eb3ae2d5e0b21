package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataEvent.ProducerIdsAllocated;
import io.taffrail.kernel.metadata.MetadataImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts that would lose records, or reuse their offsets, need an operator's confirmation. */
class RejectedStartTest {

    @TempDir Path root;

    private Path data;
    private RestartedBroker broker;

    @BeforeEach
    void start() throws IOException {
        data = root.resolve("data");
        broker = new RestartedBroker(data);
        broker.start();
    }

    private String token() {
        String[] token = {""};
        assertThatThrownBy(broker::start)
                .satisfies(
                        e -> token[0] = e.getMessage().replaceAll(".*accept-loss=(\\S+).*", "$1"));
        return token[0];
    }

    @Test
    void anEmptyDirectoryDoesNotReplaceTheOnlyEligibleReplica() throws IOException {
        broker.create("stock", 1, 2);
        broker.append("stock", 3);
        broker.stop();
        Files.move(data, root.resolve("unmounted"));

        assertThatThrownBy(broker::start)
                .hasMessageContaining("stock-0")
                .hasMessageContaining("Mount the disk");
        assertThat(data).isEmptyDirectory();
        RestartedBroker.replace(data, root.resolve("unmounted"));
        broker.start();
        assertThat(broker.end("stock")).isEqualTo(30);
    }

    @Test
    void aReplacedMachineRejoinsWhenOthersHaveEverything() throws IOException {
        broker.create("stock", 1, 2);
        broker.append("stock", 3);
        broker.change("stock", now -> now.withLeader(2, List.of(2), List.of()));
        broker.stop();
        RestartedBroker.remove(data);
        broker.start();

        assertThat(broker.end("stock")).isZero();
    }

    @Test
    void anAddedDiskIsFormattedAndAnEmptyOneInItsPlaceOnlyOnRequest() throws IOException {
        Path second = root.resolve("second");
        broker.stop();
        broker.paths.add(second);
        broker.start();
        broker.stop();
        RestartedBroker.remove(second);

        broker.start(token());
        broker.stop();
        broker.start();
        assertThat(second.resolve("meta.properties")).exists();
    }

    @Test
    void anOlderCopyDoesNotReplaceASoleReplica() throws IOException {
        broker.create("stock", 1);
        broker.append("stock", 3);
        broker.stop();
        RestartedBroker.copy(data, root.resolve("copy"));
        broker.start();
        broker.append("stock", 1);
        broker.stop();
        RestartedBroker.replace(data, root.resolve("copy"));

        assertThatThrownBy(broker::start)
                .hasMessageContaining("older copy")
                .hasMessageContaining("stock-0");
        broker.start(token());
        assertThat(broker.end("stock")).isEqualTo(30);
    }

    @Test
    void metadataThatHasGrownSinceItsRestoreIsStillOlderByItsProducerIds() throws IOException {
        MetadataImage older = broker.image;
        broker.apply(new ProducerIdsAllocated(1, 0, 1_000));
        broker.stop();
        broker.image = older.atIndex(older.appliedIndex() + 50);

        assertThat(token()).startsWith("metadata-");
    }

    @Test
    void metadataThatHasOutgrownWhatTheBrokerSawIsStillADifferentHistory() throws IOException {
        broker.create("stock", 2);
        MetadataImage older = broker.image;
        broker.change(
                "stock",
                now ->
                        now.withReplicas(
                                List.of(1), List.of(), List.of(), 1, List.of(1), List.of()));
        broker.append("stock", 3);
        broker.stop();
        broker.image = older;
        IntStream.range(0, 9).forEach(i -> broker.create("later" + i, 2));
        broker.image = ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(broker.image)));

        broker.start(token());
        assertThat(broker.store.strays()).hasSize(1);
    }

    @Test
    void aCopyOfARunningBrokerAndOneWithoutACheckpointAreOlderCopies() throws IOException {
        broker.apply(new NodeUnfenced(1, broker.image.node(1).epoch()));
        broker.create("stock", 1);
        RestartedBroker.copy(data, root.resolve("level-5"));
        Files.delete(root.resolve("level-5").resolve("broker-checkpoint"));
        RestartedBroker.copy(data, root.resolve("running"));
        broker.append("stock", 3);
        broker.stop();

        for (String copy : List.of("level-5", "running")) {
            RestartedBroker.replace(data, root.resolve(copy));
            assertThat(token()).as(copy).startsWith("copy-");
        }
    }

    @Test
    void aTokenDoesNotOverrideTheNextLossOfTheSameDisk() throws IOException {
        broker.create("stock", 1);
        broker.stop();
        Files.move(data, root.resolve("away"));
        String first = token();
        RestartedBroker.replace(data, root.resolve("away"));
        broker.start(first);
        broker.stop();
        RestartedBroker.remove(data);

        assertThatThrownBy(() -> broker.start(first)).hasMessageContaining("Mount the disk");
    }
}
