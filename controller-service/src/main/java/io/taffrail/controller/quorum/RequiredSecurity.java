package io.taffrail.controller.quorum;

import io.taffrail.kernel.config.Protections;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code security}, which lists the protections that the cluster has run with. It is
 * stored next to the log rather than in it, so that a controller can check it before it opens a
 * port.
 */
public final class RequiredSecurity implements MetadataLog.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(RequiredSecurity.class);

    private final Path file;
    private final List<String> enabled;
    private boolean isRecorded;

    private RequiredSecurity(Path file, List<String> enabled, boolean isRecorded) {
        this.file = file;
        this.enabled = enabled;
        this.isRecorded = isRecorded;
    }

    /**
     * @param enabled the protections that this controller's settings enable
     * @param isTransition whether the operator is turning security on or off
     * @return a listener that records them
     * @throws IllegalStateException if a recorded protection is not enabled
     */
    public static RequiredSecurity check(Path directory, List<String> enabled, boolean isTransition)
            throws IOException {
        Path file = directory.resolve("security");
        if (isTransition) {
            Files.deleteIfExists(file);
            return new RequiredSecurity(file, enabled, true);
        }
        List<String> recorded = Files.exists(file) ? Files.readAllLines(file) : List.of();
        List<String> missing = recorded.stream().filter(each -> !enabled.contains(each)).toList();
        if (!missing.isEmpty()) {
            throw new IllegalStateException(Protections.describeMissing(missing));
        }
        return new RequiredSecurity(file, enabled, recorded.containsAll(enabled));
    }

    @Override
    public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
        onSnapshot(after);
    }

    @Override
    public void onSnapshot(MetadataImage image) {
        if (isRecorded || image.clusterId().isEmpty()) {
            return;
        }
        try {
            RatisStateMachine.write(
                    file, (String.join("\n", enabled) + "\n").getBytes(StandardCharsets.UTF_8));
            isRecorded = true;
        } catch (IOException e) {
            LOG.warn("cannot write {}; the next metadata change retries: {}", file, e.toString());
        }
    }

    @Override
    public void onLeadership(boolean isLeader) {}
}
