package io.taffrail.service.start;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.NearestName;
import io.taffrail.service.settings.StartSettings;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.context.ApplicationContext;

/**
 * Finds the settings that a process was given but does not use, which Spring ignores: misspelled
 * names, names in the wrong form, and the settings of another service.
 */
final class UnknownProperties {

    private static final String TAFFRAIL = "taffrail.";
    private static final String KAFKA = "KAFKA_";
    private static final List<String> SERVICES =
            List.of("taffrail.controller.", "taffrail.broker.", "taffrail.gateway.");

    private final List<String> prefixes = new ArrayList<>();
    private final List<String> known = new ArrayList<>();

    /** Lists and maps, whose entries have longer names. */
    private final Set<String> collections = new HashSet<>();

    /** The service of a process that runs only one. */
    private final @Nullable String service;

    /**
     * @param properties the records of the process's properties, by their prefixes
     */
    UnknownProperties(Map<String, Class<?>> properties) {
        properties.forEach((prefix, type) -> {
            prefixes.add(prefix + ".");
            collect(prefix, type);
        });
        List<String> services = SERVICES.stream().filter(prefixes::contains).toList();
        service = services.size() == 1 ? services.getFirst() : null;
    }

    /** A warning for each. */
    static List<String> of(
            ApplicationContext context,
            StartSettings settings,
            List<String> arguments,
            Set<String> variables) {
        Map<String, String> given = new LinkedHashMap<>();
        for (OriginTrackedMapPropertySource source : settings.sources()) {
            for (String name : source.getPropertyNames()) {
                if (name.startsWith(TAFFRAIL)) {
                    given.putIfAbsent(name, String.valueOf(source.getOrigin(name)));
                }
            }
        }
        for (String argument :
                Stream.concat(
                                arguments.stream(),
                                settings.asArguments().stream()
                                        .filter(each -> each.startsWith("--" + TAFFRAIL)))
                        .toList()) {
            if (argument.startsWith("--")) {
                given.put(argument.substring(2).split("=", 2)[0], "the command line");
            }
        }
        var properties = new TreeMap<String, Class<?>>();
        for (ConfigurationPropertiesBean bean :
                ConfigurationPropertiesBean.getAll(context).values()) {
            String prefix = bean.getAnnotation().prefix();
            Class<?> type = bean.asBindTarget().getType().resolve(Object.class);
            if (prefix.startsWith(TAFFRAIL) && type.isRecord()) {
                properties.put(prefix, type);
            }
        }
        return new UnknownProperties(properties).warnings(given, variables);
    }

    /**
     * @param given the place of each property
     * @param variables the names of all environment variables
     */
    List<String> warnings(Map<String, String> given, Set<String> variables) {
        Set<String> all = new HashSet<>();
        Stream.concat(given.keySet().stream(), variables.stream())
                .forEach(name -> all.add(flat(name.split("\\[", 2)[0])));
        var warnings = new ArrayList<String>();
        given.forEach((name, place) -> {
            String problem = ofProperty(name, all);
            if (problem != null) {
                warnings.add(place + ": " + name + " " + problem);
            }
        });
        for (String variable : new TreeSet<>(variables)) {
            String problem = ofVariable(variable, all);
            if (problem != null) {
                warnings.add(variable + " " + problem);
            }
        }
        return warnings;
    }

    private @Nullable String ofProperty(String name, Set<String> all) {
        if (BrokerConfigs.find(name) != null) {
            return "has no effect as an option: set it in the --config file or as "
                    + kafkaVariable(name);
        }
        // Spring accepts any mixture of dashes and capitals.
        ConfigurationPropertyName given = ConfigurationPropertyName.adapt(name, '.');
        boolean isKnown =
                known.stream()
                        .map(ConfigurationPropertyName::of)
                        .anyMatch(each -> each.equals(given) || each.isAncestorOf(given));
        return isKnown || !name.startsWith(TAFFRAIL)
                ? null
                : unused(name, all, UnaryOperator.identity(), UnaryOperator.identity());
    }

    private @Nullable String ofVariable(String variable, Set<String> all) {
        if (variable.startsWith(KAFKA + "TAFFRAIL_")) {
            String meant = nearest(variable.substring(KAFKA.length()));
            return "has no effect, because KAFKA_ is only for Kafka's settings: set "
                    + (meant == null
                            ? variable.substring(KAFKA.length()).replace("___", "")
                            : variable(meant));
        }
        String name = variable.toLowerCase(Locale.ROOT).replace('_', '.');
        boolean isKnown =
                known.stream()
                        .anyMatch(each ->
                                collections.contains(each)
                                        ? flat(name).startsWith(flat(each))
                                        : flat(name).equals(flat(each)));
        return isKnown || !variable.startsWith("TAFFRAIL_")
                ? null
                : unused(name, all, UnknownProperties::variable, UnknownProperties::kafkaVariable);
    }

    /** Null for a name that may be meant for another service or for the launcher. */
    private @Nullable String unused(
            String name,
            Set<String> all,
            UnaryOperator<String> spell,
            UnaryOperator<String> spellKafka) {
        String prefix = SERVICES.stream().filter(name::startsWith).findFirst().orElse(TAFFRAIL);
        String rest = name.substring(prefix.length());
        // Services may share a file, so the setting of another one matters only if this one's is
        // missing.
        String own =
                service == null
                        ? null
                        : known.stream()
                                .filter(each -> flat(each).equals(flat(service + rest)))
                                .findFirst()
                                .orElse(null);
        if (!prefix.equals(TAFFRAIL) && !prefixes.contains(prefix)) {
            return own == null || all.contains(flat(own))
                    ? null
                    : "has no effect on this node, which does not run that service: did you mean "
                            + spell.apply(own)
                            + "?";
        }
        String meant = own == null ? nearest(name) : own;
        String unknown = "is not a known setting and has no effect: ";
        if (meant != null) {
            return unknown + "did you mean " + spell.apply(meant) + "?";
        }
        for (String kafka : List.of(rest, name.substring(TAFFRAIL.length()))) {
            if (BrokerConfigs.find(kafka.replace('-', '.')) != null) {
                return unknown + "did you mean " + spellKafka.apply(kafka.replace('-', '.')) + "?";
            }
        }
        return prefixes.stream().anyMatch(name::startsWith)
                ? unknown + "see docs/reference/settings.md for all settings"
                : null;
    }

    private @Nullable String nearest(String name) {
        // Without the common prefix, which would allow more differences than a short name has
        // letters.
        Map<String, String> byFlat = new LinkedHashMap<>();
        known.forEach(each -> byFlat.put(flat(each.substring(TAFFRAIL.length())), each));
        String nearest = NearestName.of(flat(name.substring(TAFFRAIL.length())), byFlat.keySet());
        return nearest == null ? null : byFlat.get(nearest);
    }

    private void collect(String prefix, Class<?> type) {
        for (RecordComponent component : type.getRecordComponents()) {
            String name =
                    prefix
                            + "."
                            + component
                                    .getName()
                                    .replaceAll("([A-Z])", "-$1")
                                    .toLowerCase(Locale.ROOT);
            Class<?> held = component.getType();
            if (held.isRecord()) {
                collect(name, held);
            } else {
                known.add(name);
                if (Map.class.isAssignableFrom(held) || Collection.class.isAssignableFrom(held)) {
                    collections.add(name);
                }
            }
        }
    }

    private static String flat(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[._-]", "");
    }

    private static String variable(String property) {
        return property.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT);
    }

    private static String kafkaVariable(String setting) {
        return KAFKA + variable(setting);
    }
}
