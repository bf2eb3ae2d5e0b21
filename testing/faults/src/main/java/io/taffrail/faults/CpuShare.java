package io.taffrail.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Linux shares the CPU equally between sessions, and each node has one. On a saturated machine, a
 * starting JVM would get a tenth of it, unlike on a machine of its own. Only root can raise a
 * share.
 */
enum CpuShare {
    EQUAL("0"),
    FOURFOLD("-6");

    private final String niceness;

    CpuShare(String niceness) {
        this.niceness = niceness;
    }

    void giveTo(ProcessHandle process) {
        Path group = Path.of("/proc", Long.toString(process.pid()), "autogroup");
        try {
            // A process that has just started is still in the runner's session.
            if (!Files.readString(group)
                    .equals(Files.readString(Path.of("/proc/self/autogroup")))) {
                Files.writeString(group, niceness);
            }
        } catch (IOException notSupported) {
            // The node only starts more slowly.
        }
    }
}
