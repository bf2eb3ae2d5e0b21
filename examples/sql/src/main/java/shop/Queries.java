package shop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.TableResult;

/** Runs the statements of queries.sql on a Flink cluster within this process. */
public final class Queries {

    /** How far the topics are read, and the sums until there. */
    private static final Path CHECKPOINTS = Path.of("checkpoints").toAbsolutePath();

    private Queries() {}

    public static void main(String[] arguments) throws Exception {
        TableEnvironment flink =
                TableEnvironment.create(
                        EnvironmentSettings.newInstance()
                                .inStreamingMode()
                                .withConfiguration(settings())
                                .build());
        TableResult last = null;
        for (String statement : Files.readString(Path.of("queries.sql")).split("\n\n")) {
            last = flink.executeSql(statement);
        }
        System.out.println("The queries are running");
        last.await();
    }

    private static Configuration settings() throws IOException {
        var settings = new Configuration();
        settings.setString("parallelism.default", "1");
        settings.setString("table.local-time-zone", "UTC");
        // Results are committed, and seen, with each checkpoint.
        settings.setString("execution.checkpointing.interval", "1 s");
        settings.setString("execution.checkpointing.dir", CHECKPOINTS.toUri().toString());
        settings.setString(
                "execution.checkpointing.externalized-checkpoint-retention",
                "RETAIN_ON_CANCELLATION");
        newestCheckpoint()
                .ifPresent(checkpoint -> {
                    settings.setString("execution.state-recovery.path", checkpoint.toString());
                    settings.setString("execution.state-recovery.claim-mode", "CLAIM");
                });
        return settings;
    }

    private static Optional<Path> newestCheckpoint() throws IOException {
        if (!Files.isDirectory(CHECKPOINTS)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.walk(CHECKPOINTS)) {
            // Flink writes this file last.
            return files.filter(file -> file.endsWith("_metadata"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .map(Path::getParent);
        }
    }
}
