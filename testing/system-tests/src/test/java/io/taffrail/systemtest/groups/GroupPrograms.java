package io.taffrail.systemtest.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.NodePackages;
import io.taffrail.systemtest.Program;
import java.nio.file.Path;

/** Installs the missing dependencies of the client programs. */
final class GroupPrograms {

    private static final Path GO = Path.of("target", "test-classes", "clients", "go");

    /** Built from source, against the library in Debian's package. */
    static final Path KAFKA_GO = GO.resolve("kafka_go").toAbsolutePath();

    private GroupPrograms() {}

    /** Installs the npm packages in the lock file. `./test` installs the Debian packages. */
    static synchronized void install() {
        NodePackages.install();
        Program python = Program.run(Installed.PYTHON, "-c", "import kafka, confluent_kafka");
        assertThat(python.exitCode())
                .as("install python3-kafka and python3-confluent-kafka: %s", python.output())
                .isZero();
        Program go =
                Program.run(
                        "env",
                        "GO111MODULE=off",
                        "GOPATH=" + Installed.KAFKA_GO_PATH,
                        "GOFLAGS=",
                        "go",
                        "build",
                        "-o",
                        KAFKA_GO.toString(),
                        GO.resolve("kafka_go.go").toString());
        assertThat(go.exitCode())
                .as("install golang-go and golang-github-segmentio-kafka-go-dev: %s", go.output())
                .isZero();
    }
}
