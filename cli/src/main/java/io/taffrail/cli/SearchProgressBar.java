package io.taffrail.cli;

import io.taffrail.cli.command.Terminal;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Shows the progress of a search on standard error, if that is a terminal. */
final class SearchProgressBar implements AutoCloseable {

    private static final String CLEARED_LINE = "\r\u001b[K";
    private static final int UPDATE_MS = 250;

    private final boolean isTerminal = Terminal.isStandardError();
    private @Nullable ProgressBar bar;
    private long scannedBefore;
    private long scanned;

    /**
     * @param progress as reported by the gateway; a resumed search counts from 0 again
     */
    void show(JsonNode progress) {
        if (!isTerminal) {
            return;
        }
        long records = progress.path("records").asLong(0);
        scannedBefore += records < scanned ? scanned : 0;
        scanned = records;
        if (bar == null) {
            bar =
                    new ProgressBarBuilder()
                            .setTaskName("search")
                            .setStyle(ProgressBarStyle.ASCII)
                            .setUpdateIntervalMillis(UPDATE_MS)
                            .build();
        }
        bar.maxHint(scannedBefore + progress.path("total").asLong(0));
        bar.stepTo(scannedBefore + scanned);
        bar.setExtraMessage(" " + progress.path("found").asLong(0) + " found");
    }

    /** Clears the progress line before a record is printed to the same terminal. */
    void clearLine() {
        if (bar != null) {
            System.err.print(CLEARED_LINE);
            System.err.flush();
        }
    }

    @Override
    public void close() {
        if (bar != null) {
            bar.close();
        }
    }
}
