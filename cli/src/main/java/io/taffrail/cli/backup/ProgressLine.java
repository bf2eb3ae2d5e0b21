package io.taffrail.cli.backup;

import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Terminal;
import io.taffrail.cli.command.Units;
import io.taffrail.copy.run.Progress;
import io.taffrail.copy.run.Run;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Reports progress on standard error: in place on a terminal, and otherwise every ten seconds. */
final class ProgressLine implements AutoCloseable {

    private static final String CLEARED_LINE = "\r\u001b[K";
    private static final int TERMINAL_CHARS_MAX = 79;

    private final Progress progress;
    private final boolean isTerminal = Terminal.isStandardError();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private String reportedObstacle = "";
    private String reportedNotice = "";

    private ProgressLine(Progress progress) {
        this.progress = progress;
        long intervalMs = isTerminal ? 250 : 10_000;
        var _ =
                timer.scheduleWithFixedDelay(
                        this::show, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    }

    static <T> T during(Run run, Supplier<T> work) {
        try (var _ = new ProgressLine(run.progress())) {
            return work.get();
        }
    }

    private void show() {
        Progress.Status status = progress.status();
        String start = isTerminal ? CLEARED_LINE : "";
        String notice = progress.notice();
        if (!notice.equals(reportedNotice)) {
            reportedNotice = notice;
            System.err.println(start + "taffrail: " + Output.printable(notice));
        }
        if (!status.obstacle().isEmpty() && !status.obstacle().equals(reportedObstacle)) {
            reportedObstacle = status.obstacle();
            System.err.println(start + "taffrail: " + Output.printable(reportedObstacle) + " …");
        }
        String line =
                status.phase()
                        + (status.total() > 0
                                ? ": " + Math.min(100, 100 * status.done() / status.total()) + " %"
                                : "")
                        + (status.bytes() > 0 ? ", " + Units.size(status.bytes()) : "");
        if (!line.isEmpty()) {
            System.err.print(
                    isTerminal
                            ? start + line.substring(0, Math.min(line.length(), TERMINAL_CHARS_MAX))
                            : line + "\n");
        }
    }

    @Override
    public void close() {
        timer.close();
        System.err.print(isTerminal ? CLEARED_LINE : "");
    }
}
