package io.taffrail.systemtest.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.NodePackages;
import io.taffrail.systemtest.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Confluent's JavaScript package is large, so it is installed separately from the other clients.
 */
@Tag("system")
@Tag("swarm")
@Tag("clients")
class ConfluentSerializersTest {

    private static final Path CLIENT = NodePackages.DIRECTORY.resolveSibling("confluent");

    @Test
    void recordsWithReferencesAreExchangedInBothDirections(@TempDir Path directory)
            throws Exception {
        // npm writes this file last.
        if (!Files.exists(CLIENT.resolve("node_modules").resolve(".package-lock.json"))) {
            Program npm =
                    Program.run(
                            "npm",
                            "ci",
                            "--prefix",
                            CLIENT.toString(),
                            "--no-audit",
                            "--no-fund",
                            "--ignore-scripts");
            assertThat(npm.exitCode()).as(npm.output()).isZero();
        }
        try (Standalone node = Standalone.start(Node.options(directory.resolve("data")))) {
            Program client =
                    Program.run("node", CLIENT.resolve("references.js").toString(), node.httpUrl());

            assertThat(client.output().lines())
                    .contains("avro exchanged", "json exchanged", "protobuf exchanged");
        }
    }
}
