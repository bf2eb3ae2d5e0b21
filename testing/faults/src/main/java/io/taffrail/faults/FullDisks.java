package io.taffrail.faults;

import io.taffrail.faults.Fault.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A topic fills the real file systems of all brokers. Every node restarts, all acknowledged records
 * are read, and space is freed through the product alone. The writers must then continue.
 */
final class FullDisks {

    private static final int FILL_ATTEMPTS = 5;
    private static final int RECORD_BYTES = 200_000;
    private static final Duration REJECTED_FOR = Duration.ofSeconds(8);

    private enum Variant {
        DELETE,
        RETENTION,
        EXTERNAL
    }

    private FullDisks() {}

    static List<Fault> all() {
        return List.of(
                fault("fill-disks", "all brokers, until the topic is deleted", Variant.DELETE),
                fault(
                        "fill-disks-retention",
                        "all brokers, until retention is lowered",
                        Variant.RETENTION),
                fault(
                        "fill-disks-external",
                        "all brokers and controllers; another program takes the remaining space",
                        Variant.EXTERNAL));
    }

    private static Fault fault(String name, String on, Variant variant) {
        return Fault.of(name, on, context -> fillAndRecover(context, variant))
                .with(Trait.NEEDS_ROOT)
                .withPreparation(context -> context.disks().moveToFillable(nodes(context, variant)))
                .withCleanUp(context -> context.disks().moveBack());
    }

    private static List<Node> nodes(FaultContext context, Variant variant) {
        List<Node> nodes = new ArrayList<>(context.cluster().nodes("broker"));
        if (variant == Variant.EXTERNAL) {
            nodes.addAll(context.cluster().nodes("controller"));
        }
        return nodes;
    }

    private static void fillAndRecover(FaultContext context, Variant variant)
            throws IOException, InterruptedException {
        RecordedLoad load = context.load();
        FaultTopicAdmin topics = context.cluster().topics().withLongTimeouts();
        // With a single segment, retention needs a new file before it can free anything.
        RecordedTopic filler =
                load.createTopic(
                        "filler",
                        1,
                        Map.of(
                                "segment.bytes",
                                Integer.toString(1 << 30),
                                "file.delete.delay.ms",
                                "1000"));
        // A broker that has joined since the start has no small disk.
        topics.reassign(filler.name(), 0, List.of(1, 2, 3));
        List<Node> nodes =
                nodes(context, variant).stream().filter(context.disks()::hasOwnDisk).toList();
        fill(filler, "before-restart", nodes);
        for (Node each : nodes) {
            if (variant == Variant.EXTERNAL) {
                context.disks().fill(each);
            }
            System.err.printf(
                    "%s has %d kB free%n",
                    each.name(), Files.getFileStore(each.data()).getUsableSpace() / 1024);
        }

        context.kill(context.cluster().nodes());
        context.cluster().startAndAwaitListeners();
        filler.checkReadable(load.result());
        load.checkReadable();
        // A restart can free some space, which would hide a recovery that needs it.
        fill(filler, "after-restart", nodes);

        if (variant == Variant.RETENTION) {
            topics.configure(filler.name(), "retention.ms", "1000");
            FaultCluster.await(
                    "retention to delete records of " + filler.name(), filler::hasDeletedRecords);
            load.checkWritable();
        }
        filler.delete();
        load.checkWritable();
        for (Node each : nodes) {
            context.disks().empty(each);
        }
    }

    /** A slow response looks like a rejection, so the free space must confirm it. */
    private static void fill(RecordedTopic topic, String client, List<Node> nodes)
            throws IOException, InterruptedException {
        for (int attempt = 1; attempt <= FILL_ATTEMPTS; attempt++) {
            new KafkaWriter(client + "-" + attempt, topic, () -> 1, true)
                    .fillUntilRejected(
                            Disks.FILLABLE_BYTES / RECORD_BYTES, RECORD_BYTES, REJECTED_FOR);
            for (Node each : nodes) {
                if (Files.getFileStore(each.data()).getUsableSpace() < Disks.FILLABLE_BYTES / 4) {
                    return;
                }
            }
        }
        throw new IllegalStateException(
                topic.name() + " accepts no writes although no disk is full");
    }
}
