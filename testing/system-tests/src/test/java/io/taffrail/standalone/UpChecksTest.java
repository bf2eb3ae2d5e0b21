package io.taffrail.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.systemtest.faults.SmallDisk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpChecksTest {

    private static final String LOOPBACK = "127.0.0.1";

    @TempDir Path directory;

    @Test
    void anEmptyOrMissingDirectoryIsAccepted() {
        assertThatCode(() -> require(directory, 0, 0)).doesNotThrowAnyException();
        assertThatCode(() -> require(directory.resolve("new/data"), 0, 0))
                .doesNotThrowAnyException();
    }

    @Test
    void theDataDirectoryMayContainOtherFilesButNotKafkaLogs() throws IOException {
        Files.createFile(directory.resolve("node.log"));
        assertThatCode(() -> require(directory, 0, 0)).doesNotThrowAnyException();

        Path ofKafka = Files.createDirectory(directory.resolve("kafka"));
        Files.createFile(ofKafka.resolve("meta.properties"));
        assertThatThrownBy(() -> require(ofKafka, 0, 0))
                .hasMessage(
                        "%s contains the logs of a Kafka broker, which only that broker can read: choose another"
                                + " directory with --data",
                        ofKafka);
    }

    @Test
    void aTaffrailLogDirectoryIsNotMistakenForKafkas() throws IOException {
        Path identity = directory.resolve("meta.properties");
        Files.writeString(identity, "directory.id=XB8AAAAAQACAAAAAAAAAAQ\n");
        assertThatThrownBy(() -> require(directory, 0, 0)).hasMessageContaining("a Kafka broker");

        Files.writeString(identity, "directory.id=5c1f0000-0000-4000-8000-000000000001\n");
        assertThatCode(() -> require(directory, 0, 0)).doesNotThrowAnyException();
    }

    @Test
    void aDataDirectoryInUseIsReportedBeforeItsPorts() throws IOException {
        Path lock = Files.createDirectories(directory.resolve("broker")).resolve(".lock");
        try (var port = taken();
                var held =
                        FileChannel.open(
                                lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            held.lock();
            assertThatThrownBy(() -> require(directory, port.getLocalPort(), 0))
                    .hasMessage(
                            "another node is using the data in %s: stop that node, or choose another directory with --data",
                            directory);
        }
    }

    @Test
    void allPortsInUseAreReportedTogether() throws IOException {
        try (var first = taken();
                var second = taken()) {
            int http = first.getLocalPort();
            int kafka = second.getLocalPort();
            assertThatThrownBy(() -> require(directory, http, 0))
                    .hasMessage(
                            "port %d is in use: stop the process that uses it, or choose another with --http-port",
                            http);
            assertThatThrownBy(() -> require(directory, http, kafka))
                    .hasMessageStartingWith("ports %d and %d are in use", kafka, http)
                    .hasMessageEndingWith("with --kafka-port and --http-port");
        }
    }

    @Test
    @Tag("system")
    void aDiskWithTooLittleSpaceToStartIsReported() throws Exception {
        try (var disk = SmallDisk.mount(directory, "small")) {
            long freeMb = Files.getFileStore(disk.path()).getUsableSpace() >> 20;
            disk.fill((int) freeMb - 1);
            Path data = disk.path().resolve("data");
            assertThatThrownBy(() -> require(data, 0, 0))
                    .hasMessageStartingWith("the disk of %s/controller is full", data)
                    .hasMessageEndingWith(
                            "free some space, or choose another directory with --data");
        }
    }

    @Test
    void kafkaAndHttpCannotShareAPort() {
        assertThatThrownBy(() -> require(directory, 9092, 9092))
                .hasMessageStartingWith("port 9092 is set for both Kafka clients and HTTP");
    }

    private static ServerSocket taken() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK));
    }

    private static void require(Path data, int http, int kafka) {
        UpChecks.require(
                new StandaloneLayout(
                        List.of(data),
                        List.of(data.resolve("broker")),
                        data.resolve("controller"),
                        LOOPBACK,
                        http,
                        LOOPBACK,
                        kafka,
                        LOOPBACK,
                        0),
                UpCommand.parse());
    }

    @Test
    void onlyAMemberWaitsForItsNameToResolveToThisMachine() {
        // Reserved for documentation, so no machine has it. It is only bound, never contacted.
        String elsewhere = "192.0.2.1";
        var waitedMs = new AtomicLong();

        UpChecks.requireLocalName(LOOPBACK, true, waitedMs::addAndGet);
        assertThatThrownBy(() -> UpChecks.requireLocalName(elsewhere, false, waitedMs::addAndGet))
                .hasMessageContaining("is not an address of this machine");
        assertThat(waitedMs).hasValue(0);

        assertThatThrownBy(() -> UpChecks.requireLocalName(elsewhere, true, waitedMs::addAndGet))
                .hasMessageContaining("is not an address of this machine");
        assertThat(waitedMs).hasValue(300_000);
    }
}
