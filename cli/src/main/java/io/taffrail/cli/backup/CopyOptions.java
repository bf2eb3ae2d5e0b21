package io.taffrail.cli.backup;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Units;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.plan.Times;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The limits of a command that copies records. */
final class CopyOptions {

    static final String TARGET = "file:///ABSOLUTE/PATH or s3://BUCKET/PREFIX.";

    /** A worker has an object, a response and their copies in memory. */
    private static final long WORKER_BYTES = 32 << 20;

    private static final long OTHER_BYTES = 96 << 20;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description =
                    "How many partitions or objects to copy at once (default: ${DEFAULT-VALUE}).")
    private int workers = 4;

    private long workerBytes = WORKER_BYTES;

    @Option(
            names = "--rate",
            paramLabel = "SIZE",
            description = "The maximum bytes per second, such as 50MB (default: no limit).")
    private @Nullable String rate;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "How long to retry an unavailable partition or target (default: ${DEFAULT-VALUE}).")
    private String timeout = "2m";

    /** A mirror's worker has no object in memory, and mostly waits for one of two brokers. */
    static CopyOptions ofMirror() {
        var options = new CopyOptions();
        options.workers = 8;
        options.workerBytes = WORKER_BYTES / 2;
        return options;
    }

    Run newRun() {
        long workersMax =
                Math.max(1, (Runtime.getRuntime().maxMemory() - OTHER_BYTES) / workerBytes);
        if (workers < 1 || workers > workersMax) {
            throw new CommandFailure(
                    "--parallel %d is outside the range 1 to %d. For more, increase TAFFRAIL_HEAP by %dm each."
                            .formatted(workers, workersMax, workerBytes >> 20));
        }
        Long bytesPerSecond = rate == null ? Long.valueOf(0) : Units.bytes(rate);
        if (bytesPerSecond == null || (rate != null && bytesPerSecond == 0)) {
            throw new CommandFailure(
                    "--rate %s is not a positive size. Use a number with a unit, such as 50MB."
                            .formatted(rate));
        }
        return Run.inRealTime(Limits.of(workers, Times.durationMs(timeout), bytesPerSecond));
    }
}
