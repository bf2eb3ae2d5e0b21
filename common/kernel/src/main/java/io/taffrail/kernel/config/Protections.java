package io.taffrail.kernel.config;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The security that brokers and gateways declare when they register. Deterministic, without I/O.
 */
public final class Protections {

    /** The name of a declared setting whose value is a comma-separated list. */
    public static final String SETTING = "protections";

    public static final String AUTHENTICATION = "authentication";
    public static final String AUTHORIZATION = "authorization";

    private Protections() {}

    /**
     * The protections that a starting node lacks although all registered nodes have them, or all
     * running ones. One that only some running nodes have is still being rolled out.
     */
    public static List<String> missing(MetadataImage image, List<String> enabled) {
        List<NodeImage> running = image.nodes().stream().filter(node -> !node.fenced()).toList();
        return Stream.of(AUTHENTICATION, AUTHORIZATION)
                .filter(name -> !enabled.contains(name))
                .filter(name ->
                        allHave(image, image.nodes(), name) || allHave(image, running, name))
                .toList();
    }

    /** Also includes the protections that the node itself had at its last registration. */
    public static List<String> missing(MetadataImage image, int nodeId, List<String> enabled) {
        Set<String> before = in(image.configs(ClusterSettings.declaredBy(nodeId)));
        List<String> ofCluster = missing(image, enabled);
        return Stream.of(AUTHENTICATION, AUTHORIZATION)
                .filter(name ->
                        ofCluster.contains(name)
                                || (before.contains(name) && !enabled.contains(name)))
                .toList();
    }

    private static boolean allHave(MetadataImage image, Collection<NodeImage> nodes, String name) {
        return !nodes.isEmpty()
                && nodes.stream()
                        .allMatch(node ->
                                in(image.configs(ClusterSettings.declaredBy(node.id())))
                                        .contains(name));
    }

    private static Set<String> in(Map<String, String> settings) {
        return Set.copyOf(List.of(settings.getOrDefault(SETTING, "").split(",", -1)));
    }

    /** The error for a node that lacks these protections. */
    public static String describeMissing(List<String> missing) {
        return ("this cluster is secured, but the settings do not enable %s: restore the security"
                        + " settings, such as security.properties or docker-compose.secured.yml. To turn"
                        + " security off, start once with taffrail.security.transition=true")
                .formatted(String.join(", ", missing));
    }
}
