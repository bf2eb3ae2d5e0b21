package io.taffrail.systemtest.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A secured node that loses its security settings. */
@Tag("system")
class StaysSecuredTest {

    @TempDir Path directory;

    @Test
    void itStartsOnlyAfterATransition() throws Exception {
        try (var node = new NodeProcess(directory)) {
            Program secure =
                    Program.run(
                            SourceTree.LAUNCHER.toString(),
                            "secure",
                            "--data",
                            node.data().toString());
            assertThat(secure.exitCode()).as(secure.output()).isZero();
            node.start();
            Program healthy =
                    Program.run(
                            "env",
                            "SERVER_PORT=" + node.httpPort(),
                            SourceTree.resolve("deploy/image/bin/healthy").toString());
            assertThat(healthy.exitCode()).as(healthy.output()).isZero();
            node.kill();
            Files.delete(node.data().resolve("security.properties"));

            assertThatThrownBy(node::start)
                    .hasMessageContaining("do not enable authentication, authorization")
                    .hasMessageContaining("taffrail.security.transition=true");

            // The broker also checks its settings, against the registered nodes.
            try (var files = Files.walk(node.data())) {
                Files.delete(
                        files.filter(each -> each.endsWith("metadata/security"))
                                .findAny()
                                .orElseThrow());
            }
            assertThatThrownBy(node::start).hasMessageContaining("do not enable authentication");

            node.start("taffrail.security.transition=true");
            node.kill();
            node.start();
            assertThat(Program.run("curl", "-sf", node.httpUrl() + "/topics").exitCode()).isZero();
        }
    }
}
