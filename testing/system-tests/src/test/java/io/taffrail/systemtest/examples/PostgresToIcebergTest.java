package io.taffrail.systemtest.examples;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.FreePorts;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Downloads the connectors, and starts a database and a worker. */
@Tag("swarm")
@Tag("connectors")
class PostgresToIcebergTest {

    @Test
    void everyCommandPrintsTheDocumentedOutput(@TempDir Path data) throws Exception {
        try (Standalone node =
                        Standalone.start(
                                new UpOptions(
                                        data,
                                        FreePorts.next(),
                                        FreePorts.next(),
                                        "127.0.0.1",
                                        Map.of()));
                var example = Example.copy("postgres-to-iceberg", node)) {
            try {
                example.run(
                        "export TAFFRAIL_CONNECT_HOME=$PWD/target/connect AWS_EC2_METADATA_DISABLED=true");
                example.followReadme();
            } finally {
                example.run("./run stop");
            }
        }
    }
}
