package io.taffrail.copy.kafka;

import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Kafka's client uses an OAuth endpoint or a key file only if a system property lists it, which
 * protects servers that run other people's settings. A command runs only those of its own user.
 */
final class TokenEndpoints {

    private static final String URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String FILES = "org.apache.kafka.sasl.oauthbearer.allowed.files";

    private static final Map<String, String> LISTS =
            Map.of(
                    "sasl.oauthbearer.token.endpoint.url", URLS,
                    "sasl.oauthbearer.assertion.file", FILES,
                    "sasl.oauthbearer.assertion.private.key.file", FILES,
                    "sasl.oauthbearer.assertion.template.file", FILES);

    /** A list that the user has set stays as it is. */
    private static final Set<String> GIVEN =
            Stream.of(URLS, FILES)
                    .filter(name -> System.getProperty(name) != null)
                    .collect(Collectors.toUnmodifiableSet());

    private TokenEndpoints() {}

    static synchronized void allow(Properties settings) {
        LISTS.forEach((setting, list) -> {
            String value = settings.getProperty(setting, "").strip();
            String before = System.getProperty(list);
            if (!value.isEmpty() && !GIVEN.contains(list)) {
                System.setProperty(list, before == null ? value : before + "," + value);
            }
        });
    }
}
