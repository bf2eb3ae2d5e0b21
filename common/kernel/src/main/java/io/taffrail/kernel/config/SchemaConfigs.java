package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;
import static io.taffrail.kernel.config.ConfigConstraint.oneOf;
import static io.taffrail.kernel.config.ConfigType.BOOLEAN;
import static io.taffrail.kernel.config.ConfigType.STRING;

import java.util.Set;

/**
 * The topic settings for schema validation, with the names, defaults and semantics of Confluent
 * Server.
 */
public final class SchemaConfigs {

    public static final String KEY_VALIDATION = "confluent.key.schema.validation";
    public static final String KEY_STRATEGY = "confluent.key.subject.name.strategy";
    public static final String VALUE_VALIDATION = "confluent.value.schema.validation";
    public static final String VALUE_STRATEGY = "confluent.value.subject.name.strategy";

    private static final Set<String> NAMES =
            Set.of(KEY_VALIDATION, KEY_STRATEGY, VALUE_VALIDATION, VALUE_STRATEGY);

    private static final String PACKAGE = "io.confluent.kafka.serializers.subject.";
    private static final String BY_TOPIC = "TopicNameStrategy";
    private static final String BY_RECORD = "RecordNameStrategy";
    private static final String BY_BOTH = "TopicRecordNameStrategy";

    private SchemaConfigs() {}

    /** Whether it is a schema validation setting. */
    public static boolean contains(String name) {
        return NAMES.contains(name);
    }

    static void addTo(ConfigCatalogue.Builder catalogue) {
        add(catalogue, "key", KEY_VALIDATION, KEY_STRATEGY);
        add(catalogue, "value", VALUE_VALIDATION, VALUE_STRATEGY);
    }

    private static void add(
            ConfigCatalogue.Builder catalogue, String part, String validation, String strategy) {
        catalogue
                .with(
                        validation,
                        BOOLEAN,
                        false,
                        any(),
                        ("Whether to reject a record whose %s does not start with the id of a schema registered under"
                                        + " its subject. A null %s is accepted.")
                                .formatted(part, part))
                .with(
                        strategy,
                        STRING,
                        PACKAGE + BY_TOPIC,
                        oneOf(
                                PACKAGE + BY_TOPIC,
                                PACKAGE + BY_RECORD,
                                PACKAGE + BY_BOTH,
                                BY_TOPIC,
                                BY_RECORD,
                                BY_BOTH),
                        ("How to name the subject that %s must be registered under: by topic name, by record name, or"
                                        + " by both.")
                                .formatted("the schema of a " + part));
    }
}
