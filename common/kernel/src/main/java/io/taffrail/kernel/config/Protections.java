package io.taffrail.kernel.config;

import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The security that brokers and gateways declare when they register. Pure. */
public final class Protections {

    /** Among the declared settings; its value is a list that is separated by commas. */
    public static final String SETTING = "protections";

    public static final String AUTHENTICATION = "authentication";
    public static final String AUTHORIZATION = "authorization";

    private Protections() {}

    /**
     * The protections that a starting node lacks although all registered nodes have them. One that
     * only some have is still being rolled out.
     */
    public static List<String> missing(MetadataImage image, List<String> enabled) {
        List<Set<String>> declared =
                image.nodes().stream()
                        .map(node -> in(image.configs(ClusterSettings.declaredBy(node.id()))))
                        .toList();
        return List.of(AUTHENTICATION, AUTHORIZATION).stream()
                .filter(name -> !enabled.contains(name) && !declared.isEmpty())
                .filter(name -> declared.stream().allMatch(each -> each.contains(name)))
                .toList();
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
