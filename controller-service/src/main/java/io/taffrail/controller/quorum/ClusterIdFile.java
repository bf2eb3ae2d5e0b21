package io.taffrail.controller.quorum;

import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code cluster-id}, which identifies the cluster of the log next to it. The id in the
 * log is only available once Ratis is running, and by then the controller votes.
 */
final class ClusterIdFile implements MetadataLog.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterIdFile.class);

    private final Path file;
    private volatile String id = "";

    ClusterIdFile(Path directory) {
        this.file = directory.resolve("cluster-id");
    }

    /** Empty until this controller has applied a log. Any thread. */
    String id() {
        return id;
    }

    /** Deletes the file if there is no log, because the controller may then join any cluster. */
    void load(boolean hasLog) throws IOException {
        if (hasLog && Files.exists(file)) {
            id = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
        } else {
            id = "";
            Files.deleteIfExists(file);
        }
    }

    @Override
    public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
        onSnapshot(after);
    }

    @Override
    public void onSnapshot(MetadataImage image) {
        if (image.clusterId().equals(id) || image.clusterId().isEmpty()) {
            return;
        }
        id = image.clusterId();
        try {
            RatisStateMachine.write(file, (id + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.warn("cannot write {}; the next start retries: {}", file, e.toString());
        }
    }

    @Override
    public void onLeadership(boolean isLeader) {}
}
