package io.taffrail.systemtest.stored;

import io.taffrail.systemtest.stored.Sample.Shape;
import java.nio.file.Path;

/** The processes of a {@link Sample}, from this build or an earlier one. */
interface SampleNodes extends AutoCloseable {

    /** Clusters store their addresses, so each start uses the same ports. */
    int FIRST_PORT = 24_000;

    /** The samples' committed offsets must not expire as they age. */
    String OFFSETS_RETENTION = "offsets.retention.minutes";

    int CENTURY_MINUTES = 100 * 365 * 24 * 60;

    static SampleNodes of(Shape shape, Path directory, Path home) {
        return switch (shape) {
            case NODE -> new UpNodes(directory, home, 1);
            case JOINED -> new UpNodes(directory, home, 3);
            case SEPARATE -> new SeparateNodes(directory, home);
        };
    }

    /** Forms the cluster in an empty directory. */
    void create() throws Exception;

    /** Starts all nodes at once on their stored data. */
    void start() throws Exception;

    void stop() throws Exception;

    String bootstrapServers();

    String httpUrl();

    /** Kills all nodes at once. */
    @Override
    void close();
}
