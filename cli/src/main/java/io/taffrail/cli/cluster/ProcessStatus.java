package io.taffrail.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the operating system reports about a process. {@link ProcessHandle.Info} has no state, and
 * truncates a command line with a long class path.
 *
 * @param state the letter that ps shows: T is stopped by a signal, Z has exited
 */
record ProcessStatus(char state, long residentKb, String commandLine) {

    private static final int COMMAND_LINE_BYTES_MAX = 1 << 20;

    /** Empty if there is no such process. */
    static Optional<ProcessStatus> of(long pid) {
        return Files.exists(Path.of("/proc/self/status")) ? fromProc(pid) : fromPs(pid);
    }

    static Optional<ProcessStatus> fromProc(long pid) {
        Path directory = Path.of("/proc", Long.toString(pid));
        try {
            String line = readCommandLine(directory);
            char state = '?';
            long residentKb = 0;
            for (String field : Files.readAllLines(directory.resolve("status"))) {
                String[] words = field.split("\\s+", -1);
                if (words[0].equals("State:")) {
                    state = words[1].charAt(0);
                } else if (words[0].equals("VmRSS:")) {
                    residentKb = Long.parseLong(words[1]);
                }
            }
            return Optional.of(
                    new ProcessStatus(state, residentKb, line.replace('\0', ' ').strip()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Reads once, because several reads could return parts of different command lines while the
     * process executes another program.
     */
    private static String readCommandLine(Path directory) throws IOException {
        try (var in = Files.newInputStream(directory.resolve("cmdline"))) {
            byte[] bytes = new byte[COMMAND_LINE_BYTES_MAX];
            return new String(bytes, 0, Math.max(0, in.read(bytes)), UTF_8);
        }
    }

    /** For systems without /proc, such as macOS. */
    static Optional<ProcessStatus> fromPs(long pid) {
        var ps =
                new ProcessBuilder(
                        "ps",
                        "-ww",
                        "-o",
                        "state=",
                        "-o",
                        "rss=",
                        "-o",
                        "command=",
                        "-p",
                        Long.toString(pid));
        try (var output =
                ps.redirectError(ProcessBuilder.Redirect.DISCARD).start().getInputStream()) {
            String[] words = new String(output.readAllBytes(), UTF_8).strip().split("\\s+", 3);
            if (words.length < 3) {
                return Optional.empty();
            }
            // While a process executes another program, ps shows only its name, in brackets.
            String line = words[2].matches("[(\\[].*") ? "" : words[2];
            return Optional.of(
                    new ProcessStatus(words[0].charAt(0), Long.parseLong(words[1]), line));
        } catch (IOException e) {
            throw new CommandFailure(
                    "cannot run ps to check process " + pid + ": " + e.getMessage());
        }
    }
}
