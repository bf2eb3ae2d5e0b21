package io.taffrail.broker.logdirs;

import io.taffrail.kernel.disk.DiskProbe;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a broker must be fenced because a disk does not respond. It would otherwise keep
 * its leaderships, and delay the writes that it follows. One disk is enough, because the partitions
 * of all disks share their loops. Owned by the link's loop.
 */
public final class HungDisks {

    private static final Logger LOG = LoggerFactory.getLogger(HungDisks.class);

    private final Function<Path, DiskProbe> newProbe;
    private final Map<Path, DiskProbe> probes = new HashMap<>();
    private boolean isHung;

    public HungDisks(Function<Path, DiskProbe> newProbe) {
        this.newProbe = newProbe;
    }

    /**
     * Call every {@link DiskProbe#TICK_MS}.
     *
     * @param directories the log directories that are online
     */
    public void tick(MetadataImage image, List<Path> directories, long replicaLagMaxMs) {
        // Fencing the only broker would help no client.
        boolean hasPeers =
                image.nodes().stream().filter(node -> node.role() == NodeRole.BROKER).count() > 1;
        long limitMs = Math.max(DiskProbe.HUNG_MS, replicaLagMaxMs / 2);
        Path hung = null;
        for (Path directory : directories) {
            if (hasPeers && probes.computeIfAbsent(directory, newProbe).tick() >= limitMs) {
                hung = directory;
            }
        }
        boolean wasHung = isHung;
        isHung = hung != null;
        if (isHung && !wasHung) {
            LOG.error(
                    "the disk of {} has not responded for {} ms: this broker is fenced until it does, so that other replicas take over",
                    hung,
                    limitMs);
        } else if (wasHung && !isHung) {
            LOG.warn("the disks of this broker respond again");
        }
    }

    public boolean isHung() {
        return isHung;
    }
}
