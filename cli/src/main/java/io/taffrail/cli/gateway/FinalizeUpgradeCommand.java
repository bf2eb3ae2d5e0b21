package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.Futures;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code taffrail cluster finalize-upgrade}. The active controller checks the other controllers
 * itself.
 */
@Command(
        name = "finalize-upgrade",
        description =
                "Raise the cluster's feature level once all nodes run the new version. Older versions cannot join afterwards.",
        mixinStandardHelpOptions = true)
public final class FinalizeUpgradeCommand implements Callable<Integer> {

    private static final String FEATURE = "taffrail.rules";

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private Output output = new Output();
    @Mixin private DryRunOptions planned = new DryRunOptions();

    @Override
    public Integer call() {
        try (Admin admin = cluster.admin()) {
            FinalizedVersionRange finalized =
                    Futures.get(admin.describeFeatures().featureMetadata())
                            .finalizedFeatures()
                            .get(FEATURE);
            if (finalized == null) {
                throw new CommandFailure(
                        "The cluster at "
                                + cluster.brokers()
                                + " has no feature "
                                + FEATURE
                                + ". Specify a Taffrail cluster.");
            }
            short before = finalized.maxVersionLevel();
            short after = commonLevel(admin);
            boolean isApplied =
                    planned.confirm(Plan.of("finalize_upgrade", "before", before, "after", after));
            if (after > before) {
                Futures.get(
                        admin.updateFeatures(
                                        Map.of(
                                                FEATURE,
                                                new FeatureUpdate(
                                                        after, FeatureUpdate.UpgradeType.UPGRADE)),
                                        new UpdateFeaturesOptions().validateOnly(!isApplied))
                                .all());
            }
            output.print(
                    planned.json(Map.of("before", before, "after", after, "dry_run", !isApplied)),
                    after > before
                            ? "%s %s from level %d to %d"
                                    .formatted(
                                            isApplied ? "raised" : "would raise",
                                            FEATURE,
                                            before,
                                            after)
                            : "%s is already at level %d".formatted(FEATURE, before));
        }
        return 0;
    }

    private static short commonLevel(Admin admin) {
        var nodesByLevel = new TreeMap<Short, List<Integer>>();
        for (Node node :
                Futures.get(
                        admin.describeCluster(
                                        new DescribeClusterOptions().includeFencedBrokers(true))
                                .nodes())) {
            if (node.isFenced()) {
                throw new CommandFailure(
                        "Node %d is down, so its version is unknown. Start it with the new version, or decommission it."
                                .formatted(node.id()));
            }
            SupportedVersionRange supported =
                    Futures.get(
                                    admin.describeFeatures(
                                                    new DescribeFeaturesOptions().nodeId(node.id()))
                                            .featureMetadata())
                            .supportedFeatures()
                            .get(FEATURE);
            nodesByLevel
                    .computeIfAbsent(
                            supported == null ? 0 : supported.maxVersion(), _ -> new ArrayList<>())
                    .add(node.id());
        }
        if (nodesByLevel.size() > 1) {
            throw new CommandFailure(
                    "Nodes %s support %s only up to level %d, and others up to %d. Upgrade them first."
                            .formatted(
                                    nodesByLevel.firstEntry().getValue(),
                                    FEATURE,
                                    nodesByLevel.firstKey(),
                                    nodesByLevel.lastKey()));
        }
        return nodesByLevel.firstKey();
    }
}
