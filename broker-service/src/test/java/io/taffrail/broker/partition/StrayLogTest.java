package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.directory.StrayLog;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.MetadataImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker deletes only what the metadata proves to be deleted. */
class StrayLogTest {

    @TempDir Path root;

    private Path data;
    private RestartedBroker broker;

    @BeforeEach
    void start() throws IOException {
        data = root.resolve("data");
        broker = new RestartedBroker(data);
        broker.start();
    }

    @Test
    void aTopicThatWasDeletedWhileTheBrokerWasStoppedIsDeleted() throws IOException {
        broker.create("visits", 1);
        broker.append("visits", 2);
        broker.stop();
        broker.delete("visits");
        broker.image = ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(broker.image)));
        broker.start();

        assertThat(data.toFile().list()).noneMatch(name -> name.startsWith("visits"));
    }

    @Test
    void aReplicaThatWasMovedWhileTheBrokerWasStoppedIsDeleted() throws IOException {
        broker.create("visits", 1, 2);
        broker.append("visits", 2);
        broker.stop();
        broker.change(
                "visits",
                now ->
                        now.withReplicas(
                                List.of(2), List.of(), List.of(), 2, List.of(2), List.of()));
        broker.start();

        assertThat(data.toFile().list()).noneMatch(name -> name.startsWith("visits"));
    }

    @Test
    void aRecreatedTopicInheritsNoCheckpointAndNoRecordWhateverItsName() throws IOException {
        String topic = "v".repeat(249);
        broker.create(topic, 1);
        broker.append(topic, 9);
        broker.partition(topic).deleteRecordsBefore(80);
        broker.checkpoint();
        broker.delete(topic);
        broker.create(topic, 1);
        broker.append(topic, 3);
        broker.crash(root.resolve("scratch"));
        broker.start();

        assertThat(broker.end(topic)).isEqualTo(30);
        assertThat(broker.partition(topic).view().log().logStartOffset()).isZero();
        assertThat(broker.store.strays()).isEmpty();
    }

    @Test
    void aRecreatedTopicThatWasNeverUsedIsNotMistakenForALostLog() throws IOException {
        broker.create("visits", 1);
        broker.append("visits", 9);
        broker.checkpoint();
        broker.delete("visits");
        broker.create("visits", 1);
        broker.crash(root.resolve("scratch"));
        broker.start();

        assertThat(broker.end("visits")).isZero();
    }

    @Test
    void foreignDirectoriesAndFilesStayAndDirectoriesAreListed() throws IOException {
        broker.stop();
        List<String> names = List.of("dump-7", "notes", "please-delete", "visits-00");
        for (String name : names) {
            Files.writeString(Files.createDirectory(data.resolve(name)).resolve("a.txt"), name);
        }
        Files.writeString(data.resolve("readme-1"), "a file");
        broker.start();

        names.forEach(name -> assertThat(data.resolve(name).resolve("a.txt")).hasContent(name));
        assertThat(data.resolve("readme-1")).exists();
        assertThat(broker.store.strays())
                .extracting(stray -> stray.path().getFileName().toString())
                .isEqualTo(names);
    }

    @Test
    void aLogThatTakesTheNameOfAForeignDirectoryIsNotStray() throws IOException {
        broker.stop();
        Files.writeString(Files.createDirectory(data.resolve("dump-0")).resolve("a.txt"), "a");
        broker.start();
        broker.create("dump", 1);
        broker.append("dump", 1);

        assertThat(broker.store.strayCount()).isEqualTo(1);
        assertThat(broker.store.strays()).singleElement().matches(stray -> !stray.isLog());
    }

    @Test
    void anOperatorsCopyOfAPartitionOutlivesItsTopic() throws IOException {
        broker.create("visits", 1);
        broker.append("visits", 2);
        broker.stop();
        RestartedBroker.copy(data.resolve("visits-0"), data.resolve("visits-0-20270101"));
        broker.delete("visits");
        broker.start();

        assertThat(broker.store.strays()).singleElement().matches(StrayLog::isLog);
    }

    @Test
    void aLogWithoutItsTopicIdCanBeAdoptedByItsPartition() throws IOException {
        broker.create("visits", 1);
        broker.append("visits", 4);
        broker.stop();
        Files.delete(data.resolve("visits-0").resolve(LogFiles.PARTITION_METADATA));
        broker.start();

        StrayAdoption.adopt(broker.partition("visits"), broker.store.strays().getFirst()).join();
        broker.respondAndElect("visits", 1);

        assertThat(broker.end("visits")).isEqualTo(40);
        assertThat(broker.store.strays()).isEmpty();
    }

    @Test
    void aTopicThatOlderMetadataLacksIsSetAsideAndCanBeAdopted() throws IOException {
        broker.stop();
        MetadataImage older = broker.image;
        broker.start();
        broker.create("visits", 1);
        broker.change("visits", now -> now.withLeader(1, List.of(1), List.of(), 6));
        broker.append("visits", 4);
        broker.stop();
        long seen = broker.image.appliedIndex();
        broker.image = older;

        assertThatThrownBy(broker::start)
                .hasMessageContaining("older copy")
                .hasMessageContaining("accept-loss=metadata-" + seen);
        broker.start("metadata-" + seen);
        StrayLog stray = broker.store.strays().getFirst();
        broker.create("busy", 1);
        broker.append("busy", 1);
        assertThatThrownBy(() -> StrayAdoption.adopt(broker.partition("busy"), stray).join())
                .hasMessageContaining("has records up to offset 10");
        broker.create("visits", 1);
        StrayAdoption.adopt(broker.partition("visits"), stray).join();

        assertThat(broker.reports.getLast().log().lastEpoch())
                .as("to be exceeded by the election")
                .isEqualTo(7);
        broker.respondAndElect("visits", 1);
        broker.append("visits", 1);
        assertThat(broker.end("visits")).isEqualTo(50);
    }
}
