package io.taffrail.cli.plugin;

import io.taffrail.cli.command.Terminal;
import io.taffrail.cli.command.Units;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/** Shows a download on standard error: a bar on a terminal, and occasional lines in a log. */
final class DownloadProgress implements LongConsumer, AutoCloseable {

    static final long UNKNOWN_SIZE = -1;

    private static final long BYTES_PER_LINE = 25_000_000;

    private final @Nullable ProgressBar bar;
    private long doneBytes;

    DownloadProgress(Path location, long sizeBytes) {
        System.err.printf(
                "Installing %s%s …%n",
                location.getFileName(),
                sizeBytes == UNKNOWN_SIZE ? "" : " (" + Units.size(sizeBytes) + ")");
        bar =
                Terminal.isStandardError()
                        ? new ProgressBarBuilder()
                                .setStyle(ProgressBarStyle.ASCII)
                                .setUnit(" MB", 1_000_000)
                                .setInitialMax(sizeBytes)
                                .build()
                        : null;
    }

    @Override
    public void accept(long bytes) {
        long lines = doneBytes / BYTES_PER_LINE;
        doneBytes += bytes;
        if (bar != null) {
            bar.stepBy(bytes);
        } else if (doneBytes / BYTES_PER_LINE > lines) {
            System.err.println("  " + Units.size(doneBytes));
        }
    }

    @Override
    public void close() {
        if (bar != null) {
            bar.close();
        }
    }
}
