package io.taffrail.protocol.security;

import io.taffrail.kernel.config.ListenerConfigs;
import io.taffrail.kernel.config.ListenerSettings;
import java.util.Map;
import java.util.TreeMap;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The users in Kafka's JAAS configuration for PLAIN: from the listener's settings, or else from the
 * KafkaServer section of the JVM's JAAS file.
 */
final class PlainUsers {

    private static final Logger LOG = LoggerFactory.getLogger(PlainUsers.class);

    /** The JVM option that Kafka's container images accept in KAFKA_OPTS. */
    private static final String FILE = "java.security.auth.login.config";

    private static final String USER = "user_";
    private static final String FORM =
            "org.apache.kafka.common.security.plain.PlainLoginModule required user_alice=\"…\";";

    private PlainUsers() {}

    /**
     * The passwords by user name.
     *
     * @throws IllegalArgumentException if the settings cannot be parsed
     */
    static Map<String, String> of(ListenerSettings settings, String listener) {
        String text =
                settings.get(listener, PasswordLookup.PLAIN, ListenerConfigs.SASL_JAAS_CONFIG);
        String file = System.getProperty(FILE);
        if (text.isBlank() && file == null) {
            return Map.of();
        }
        try {
            return users(listener, text.isBlank() ? null : text);
        } catch (RuntimeException e) {
            // The exception's message may contain passwords, so it is not reported.
            if (text.isBlank()) {
                LOG.warn(
                        "{} ({}) adds no users to listener {}: it has no readable KafkaServer section; add one with"
                                + " {} or set {}",
                        file,
                        FILE,
                        listener,
                        FORM,
                        ListenerConfigs.SASL_JAAS_CONFIG);
                return Map.of();
            }
            throw new IllegalArgumentException(
                    "cannot parse %s of listener %s: use the form %s"
                            .formatted(ListenerConfigs.SASL_JAAS_CONFIG, listener, FORM));
        }
    }

    /**
     * @param text the JAAS configuration, or null to read the file
     */
    private static Map<String, String> users(String listener, @Nullable String text) {
        Map<String, Object> given =
                text == null
                        ? Map.of()
                        : Map.of("plain." + ListenerConfigs.SASL_JAAS_CONFIG, new Password(text));
        JaasContext context =
                JaasContext.loadServerContext(
                        new ListenerName(listener), PasswordLookup.PLAIN, given);
        var found = new TreeMap<String, String>();
        for (AppConfigurationEntry module : context.configurationEntries()) {
            module.getOptions()
                    .forEach((name, value) -> {
                        if (name.startsWith(USER)) {
                            found.put(name.substring(USER.length()), String.valueOf(value));
                        }
                    });
        }
        return found;
    }
}
