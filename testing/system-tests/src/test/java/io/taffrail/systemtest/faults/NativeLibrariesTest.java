package io.taffrail.systemtest.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose temporary directory is mounted noexec. */
@Tag("system")
@Tag("swarm")
@Tag("disks")
class NativeLibrariesTest {

    /** librdkafka compresses a batch only if that makes it smaller. */
    private static final String PRODUCE =
            "printf 'a%02000d\\n' 0 | kcat -b $BROKERS -P -t packed -z ";

    private static final String RECEIVE =
            "curl -s -X POST \"$HTTP/topics/packed/queues/q/receive?wait=20s&lock=1s\"";

    @Test
    void theyAreLoadedFromAnotherDirectoryOrReportedAsMissing(@TempDir Path directory)
            throws Exception {
        try (var node = new MountedNode(directory)) {
            node.mount("tmp", "kcat", "mount -t tmpfs -o noexec tmpfs tmp");
            Map<String, String> environment = node.process.environment();
            environment.put("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + directory.resolve("tmp"));
            environment.put("TMPDIR", "");
            environment.put("XDG_CACHE_HOME", directory.resolve("a cache").toString());
            node.process.start();
            assertThatAllWork(node);
            node.process.stop();

            environment.put("XDG_CACHE_HOME", directory.resolve("tmp").toString());
            node.process.start();
            assertThatNoBatchIsBlamed(node);
            node.process.stop();

            environment.remove("JAVA_TOOL_OPTIONS");
            node.process.start();
            assertThat(node.succeed(RECEIVE)).contains("\"offset\":0,", "\"delivery_count\":1,");
        }
    }

    private static void assertThatAllWork(MountedNode node) {
        node.succeed(PRODUCE + "zstd");
        node.succeed(PRODUCE + "snappy");

        assertThat(node.values("packed")).matches("\\[\"a0+\",\"a0+\"]");
        String query = "select count(*) * 617 from packed";
        assertThat(node.succeed("curl -s --json '{\"sql\":\"" + query + "\"}' $HTTP/ui/v1/sql"))
                .contains("1234");
        assertThat(
                        node.succeed(
                                "JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=$PWD/tmp XDG_CACHE_HOME=$PWD/cache taffrail sql -b $BROKERS --http $HTTP '"
                                        + query
                                        + "'"))
                .contains("1234");
    }

    private static void assertThatNoBatchIsBlamed(MountedNode node) throws IOException {
        assertThat(node.run(PRODUCE + "zstd").output()).contains("Unsupported compression type");
        // The libraries of these two have an implementation in Java.
        node.succeed(PRODUCE + "lz4");
        node.succeed(PRODUCE + "snappy");
        assertThat(
                        node.succeed(
                                "curl -s \"$HTTP/topics/packed/records?from=-3\" | jq -r '.records[].value'"))
                .isEqualToIgnoringNewLines(("a" + "0".repeat(2000)).repeat(3));
        node.succeed("taffrail topic create stored -c compression.type=zstd -b $BROKERS");

        assertThat(node.post("stored", 1)).contains("the zstd library cannot be loaded");
        assertThat(node.values("packed")).contains("the zstd library cannot be loaded");
        for (int attempt = 0; attempt < 12; attempt++) {
            assertThat(node.succeed(RECEIVE)).contains("library cannot be loaded");
        }
        assertThat(node.process.output())
                .contains("the zstd library cannot be loaded")
                .doesNotContain("damaged", "corrupt");
    }
}
