package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;
import static io.taffrail.kernel.config.ConfigConstraint.atLeast;

import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.List;
import java.util.Set;

/** The settings and the state with which a cluster is resized (docs/formats/membership.md). */
public final class RebalanceConfigs {

    public static final String THROTTLE = "rebalance.throttle.bytes.per.second";
    public static final String REPAIR_AFTER_MS = "rebalance.repair.after.ms";
    public static final String STATE = "rebalance.state";
    public static final String DECOMMISSION = "broker.decommission";
    public static final String MEMBERS = "cluster.members";

    public static final Set<String> NAMES =
            Set.of(THROTTLE, REPAIR_AFTER_MS, STATE, DECOMMISSION, MEMBERS);

    private RebalanceConfigs() {}

    static void addTo(ConfigCatalogue.Builder catalogue) {
        catalogue
                .with(
                        THROTTLE,
                        ConfigType.LONG,
                        50_000_000,
                        atLeast(1),
                        "The maximum bytes per second that a broker sends, and that it fetches, for new replicas during a rebalance.")
                .with(
                        REPAIR_AFTER_MS,
                        ConfigType.LONG,
                        -1,
                        atLeast(-1),
                        "How long a broker can be down before its replicas are recreated on other brokers, in milliseconds; -1 disables automatic repair.")
                .with(
                        STATE,
                        ConfigType.STRING,
                        "",
                        any(),
                        "The rebalance in progress. Managed by `taffrail cluster rebalance`.")
                .with(
                        DECOMMISSION,
                        ConfigType.STRING,
                        "",
                        any(),
                        "Marks a node that is leaving the cluster, or has left it. Managed by `taffrail broker decommission`.")
                .with(
                        MEMBERS,
                        ConfigType.LIST,
                        "",
                        any(),
                        "The broker ids and quorum addresses of the nodes that run all roles. Managed by `taffrail up --join`.");
    }

    /** Whether the node is being decommissioned, or was and has not been replaced. */
    public static boolean isDecommissioned(MetadataImage image, int nodeId) {
        return image.configs(ConfigResource.broker(nodeId)).containsKey(DECOMMISSION);
    }

    /** The registered nodes that are being decommissioned. */
    public static List<NodeImage> leaving(MetadataImage image) {
        return image.nodes().stream().filter(node -> isDecommissioned(image, node.id())).toList();
    }
}
