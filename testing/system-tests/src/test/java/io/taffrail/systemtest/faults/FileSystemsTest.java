package io.taffrail.systemtest.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node on file systems that behave differently from ext4. */
@Tag("system")
@Tag("swarm")
@Tag("disks")
class FileSystemsTest {

    /** The loop device is detached when its file system is unmounted. */
    private static final String EXFAT =
            "truncate -s 1G image && mkfs.exfat image && loop=$(losetup -f --show image) && mount.exfat-fuse $loop data && losetup -d $loop";

    private MountedNode node;

    @BeforeEach
    void prepare(@TempDir Path directory) {
        node = new MountedNode(directory);
    }

    @AfterEach
    void unmount() {
        node.close();
    }

    @Test
    void aTopicIsRejectedIfTheDiskCannotTellItFromAnOlderOne() throws Exception {
        node.mount("data", "mkfs.exfat mount.exfat-fuse", EXFAT);
        node.process.start();
        node.post("orders", 1);

        assertThat(node.post("Orders", 9)).contains("collides with topic 'orders'");
        assertThat(node.run("echo 9 | kcat -b $BROKERS -P -t Orders").output())
                .contains("Invalid topic");
        node.post("orders", 2);
        node.process.kill();
        node.process.start();

        assertThat(node.run("taffrail topic create ORDERS -b $BROKERS").output())
                .contains("collides with topic 'orders'");
        assertThat(node.values("orders")).isEqualTo("[1,2]");
        node.succeed("taffrail topic delete orders --yes -b $BROKERS");
        node.post("Orders", 3);
        assertThat(node.values("Orders")).isEqualTo("[3]");
    }

    @Test
    void aProfileDoesNotReplaceOneWithAnotherSpelling() throws Exception {
        node.mount("data", "mkfs.exfat mount.exfat-fuse", EXFAT);
        String profile = "XDG_CONFIG_HOME=$PWD/data taffrail profile ";
        node.succeed(profile + "create prod -b first:9092");

        assertThat(node.run(profile + "create Prod --replace -b second:9092").output())
                .contains("collides with profile prod");
        assertThat(node.succeed(profile + "show prod")).contains("first:9092");
    }

    @Test
    void recordsAreStoredWhereDirectWritesAreRejected() throws Exception {
        node.mount(
                "data", "mergerfs", "mkdir branch && mergerfs -o minfreespace=1M $PWD/branch data");
        node.process.start();

        IntStream.rangeClosed(1, 5).forEach(value -> node.post("orders", value));
        node.process.kill();
        node.process.start();

        assertThat(node.values("orders")).isEqualTo("[1,2,3,4,5]");
    }

    @Test
    void xfsKeepsNoSpaceBeyondIdleSegmentsOrThoseOfAnEarlierRun() throws Exception {
        node.mount(
                "data",
                "mkfs.xfs",
                "truncate -s 20G image && mkfs.xfs -q image && mount -o loop image data");
        node.process.start();
        node.post("orders", 1);
        // From its first preallocation on, XFS keeps what it allocates ahead of a file's appends.
        node.succeed("fallocate -n -l 64k data/broker/orders-0/*.log");
        node.succeed(
                "head -c 900000 /dev/zero >value; for i in $(seq 40); do curl -fs --data-binary @value $HTTP/topics/orders/records; done");
        awaitNoSpareSpace();

        node.process.stop();
        node.succeed("fallocate -n -l 100M data/broker/orders-0/*.log");
        node.process.start("log.retention.check.interval.ms=1000");

        awaitNoSpareSpace();
        assertThat(node.post("orders", 2)).contains("\"offset\":41,");
    }

    private void awaitNoSpareSpace() {
        await().atMost(Duration.ofSeconds(40))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        assertThat(
                                        Long.parseLong(
                                                node.succeed(
                                                        "echo $(($(stat -c '%b*%B-%s' data/broker/orders-0/*.log)))")))
                                .isLessThan(2 << 20));
    }
}
