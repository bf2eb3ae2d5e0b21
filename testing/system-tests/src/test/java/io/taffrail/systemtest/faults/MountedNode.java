package io.taffrail.systemtest.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A node in a directory where a test mounts file systems and runs shell commands. */
final class MountedNode implements AutoCloseable {

    final NodeProcess process;
    private final Path directory;
    private final List<String> mounted = new ArrayList<>();

    MountedNode(Path directory) {
        this.directory = directory;
        this.process = new NodeProcess(directory);
    }

    /**
     * @param programs those that the command needs
     */
    void mount(String name, String programs, String command) throws IOException {
        assumeTrue(
                "root".equals(System.getProperty("user.name"))
                        && Files.exists(Path.of("/dev/loop-control")),
                "Mounting a file system needs root and loop devices");
        for (String program : programs.split(" ", -1)) {
            assumeTrue(run("command -v " + program).exitCode() == 0, "Missing program " + program);
        }
        Files.createDirectories(directory.resolve(name));
        succeed(command);
        mounted.add(name);
    }

    /** The command has the node's addresses in HTTP and BROKERS, and the launcher in PATH. */
    Program run(String command) {
        return Program.shell(
                "export HTTP=%s BROKERS=%s PATH=\"$PATH:$PWD/../..\"; cd '%s' && { %s; }"
                        .formatted(
                                process.httpUrl(), process.bootstrapServers(), directory, command));
    }

    String succeed(String command) {
        Program result = run(command);
        assertThat(result.exitCode()).as("%s: %s", command, result.output()).isZero();
        return result.output().strip();
    }

    String post(String topic, int value) {
        return succeed("curl -s -d %d $HTTP/topics/%s/records".formatted(value, topic));
    }

    /** As a JSON array. */
    String values(String topic) {
        return succeed(
                "curl -s \"$HTTP/topics/%s/records?from=earliest\" | jq -c '.detail // [.records[].value]'"
                        .formatted(topic));
    }

    @Override
    public void close() {
        process.close();
        mounted.forEach(name -> succeed("umount --lazy " + name));
    }
}
