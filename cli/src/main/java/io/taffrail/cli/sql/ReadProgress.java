package io.taffrail.cli.sql;

import io.taffrail.cli.command.Terminal;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/**
 * Shows the number of records read on standard error, if that is a terminal, until the first row is
 * printed. Thread-safe.
 */
public final class ReadProgress implements AutoCloseable {

    private static final int UPDATE_MS = 250;

    private final boolean isTerminal = Terminal.isStandardError();
    private volatile @Nullable ProgressBar bar;
    private boolean isClosed;

    /** Adds to the number of records that will be read. */
    synchronized void expect(long records) {
        if (!isTerminal || isClosed) {
            return;
        }
        ProgressBar shown = bar;
        if (shown == null) {
            shown =
                    new ProgressBarBuilder()
                            .setTaskName("read")
                            .setStyle(ProgressBarStyle.ASCII)
                            .setUpdateIntervalMillis(UPDATE_MS)
                            .setInitialMax(0)
                            .build();
            bar = shown;
        }
        shown.maxHint(shown.getMax() + records);
    }

    void add(int records) {
        ProgressBar shown = bar;
        if (shown != null) {
            shown.stepBy(records);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        ProgressBar shown = bar;
        if (shown != null) {
            shown.close();
            bar = null;
        }
    }
}
