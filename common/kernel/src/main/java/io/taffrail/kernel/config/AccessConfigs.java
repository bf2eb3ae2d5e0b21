package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;
import static io.taffrail.kernel.config.ConfigConstraint.anyOf;
import static io.taffrail.kernel.config.ConfigType.BOOLEAN;
import static io.taffrail.kernel.config.ConfigType.STRING;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.AccessSettings;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The settings that enable authorization and define super users. A node applies both its own
 * configuration file and the controllers': if either enables the authorizer, it is enabled.
 */
public final class AccessConfigs {

    public static final String AUTHORIZER_CLASS_NAME = "authorizer.class.name";
    public static final String SUPER_USERS = "super.users";
    public static final String ALLOW_EVERYONE_IF_NO_ACL_FOUND = "allow.everyone.if.no.acl.found";

    /** The class name of Kafka's authorizer. It is only a keyword; no class is loaded. */
    public static final String STANDARD_AUTHORIZER =
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private AccessConfigs() {}

    static void addTo(ConfigCatalogue.Builder catalogue) {
        catalogue
                .with(
                        new ConfigKey(
                                AUTHORIZER_CLASS_NAME,
                                STRING,
                                "",
                                anyOf(STANDARD_AUTHORIZER),
                                "Set to Kafka's StandardAuthorizer to enforce ACLs. Without an authorizer, all operations"
                                        + " are allowed.",
                                List.of(),
                                ConfigUse.AT_START))
                .with(
                        new ConfigKey(
                                SUPER_USERS,
                                STRING,
                                "",
                                any(),
                                "The principals that have full access regardless of ACLs, for example User:alice;User:bob.",
                                List.of(),
                                ConfigUse.AT_START))
                .with(
                        new ConfigKey(
                                ALLOW_EVERYONE_IF_NO_ACL_FOUND,
                                BOOLEAN,
                                "false",
                                any(),
                                "Whether all users can access a resource that has no ACLs.",
                                List.of(),
                                ConfigUse.AT_START));
    }

    /**
     * The access rules in effect on a node.
     *
     * @param properties the settings in the node's properties file
     */
    public static AccessRules rules(MetadataImage image, Map<String, String> properties) {
        List<Map<String, String>> files =
                List.of(properties, image.configs(ConfigResource.CONTROLLERS));
        List<Map<String, String>> enforcing = files.stream().filter(AccessConfigs::isOn).toList();
        if (enforcing.isEmpty()) {
            return AccessRules.NONE;
        }
        Set<Principal> superUsers = new HashSet<>();
        enforcing.forEach(
                file -> superUsers.addAll(superUsers(file.getOrDefault(SUPER_USERS, ""))));
        boolean allowsWithoutAcl =
                enforcing.stream()
                        .allMatch(file ->
                                Boolean.parseBoolean(file.get(ALLOW_EVERYONE_IF_NO_ACL_FOUND)));
        return new AccessRules(
                new AccessSettings(true, superUsers, allowsWithoutAcl), image.access());
    }

    private static boolean isOn(Map<String, String> file) {
        return !file.getOrDefault(AUTHORIZER_CLASS_NAME, "").isBlank();
    }

    /**
     * @throws IllegalArgumentException naming the invalid principal
     */
    public static Set<Principal> superUsers(String list) {
        Set<Principal> principals = new HashSet<>();
        for (String word : list.split(";")) {
            if (!word.isBlank()) {
                principals.add(Principal.parse(word.strip()));
            }
        }
        return principals;
    }
}
