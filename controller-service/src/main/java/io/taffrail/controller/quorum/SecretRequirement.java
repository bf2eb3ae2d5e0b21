package io.taffrail.controller.quorum;

import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether other controllers must prove the node secret, which releases before level 9 do
 * not. A controller accepts connections before it has applied its log, so the file {@code
 * secret-required} records the level. A controller without a complete log assumes it. Thread-safe.
 */
final class SecretRequirement implements MetadataLog.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(SecretRequirement.class);
    private static final long NEVER = -1;

    private final Path file;
    private final JoinMarker marker;

    /** An index at which the log had the level. A replay of earlier entries does not lower it. */
    private volatile long requiredAtIndex = NEVER;

    private volatile boolean isEmpty = true;
    private volatile boolean hasEarlierPeer;
    private volatile boolean isStored = true;

    SecretRequirement(Path directory) {
        this.file = directory.resolve("secret-required");
        this.marker = new JoinMarker(directory);
    }

    /** Call it before the port opens. */
    void load() throws IOException {
        isEmpty = !marker.hasLog();
        if (Files.exists(file)) {
            String index = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
            requiredAtIndex = index.matches("\\d{1,18}") ? Long.parseLong(index) : Long.MAX_VALUE;
        }
    }

    boolean applies() {
        return ((isEmpty || marker.exists()) && !hasEarlierPeer) || requiredAtIndex != NEVER;
    }

    /** A configured peer does not support the level, so the cluster is below it. */
    void onEarlierRelease() {
        hasEarlierPeer = true;
    }

    @Override
    public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
        onSnapshot(after);
    }

    @Override
    public void onSnapshot(MetadataImage image) {
        short level = image.featureLevel(RulesLevels.FEATURE);
        boolean isRequired = level >= RulesLevels.QUORUM_SECRET;
        if (isRequired != (requiredAtIndex != NEVER) && image.appliedIndex() > requiredAtIndex) {
            requiredAtIndex = isRequired ? image.appliedIndex() : NEVER;
            isStored = false;
        }
        if (level > 0) {
            isEmpty = false;
        }
        if (!isStored) {
            store();
        }
    }

    private void store() {
        try {
            if (requiredAtIndex == NEVER) {
                Files.deleteIfExists(file);
            } else {
                RatisStateMachine.write(
                        file, (requiredAtIndex + "\n").getBytes(StandardCharsets.UTF_8));
            }
            isStored = true;
        } catch (IOException e) {
            LOG.warn("cannot update {}; the next metadata change retries: {}", file, e.toString());
        }
    }

    @Override
    public void onLeadership(boolean isLeader) {}
}
