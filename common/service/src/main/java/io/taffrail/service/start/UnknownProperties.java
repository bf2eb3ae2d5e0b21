package io.taffrail.service.start;

import io.taffrail.kernel.config.NearestName;
import io.taffrail.service.settings.StartSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.context.ApplicationContext;

/**
 * Settings with the beginning of a service's names and an end that it does not have. Spring passes
 * them over in silence.
 */
final class UnknownProperties {

    private static final String TAFFRAIL = "taffrail.";

    private UnknownProperties() {}

    /** A line for each. */
    static List<String> of(ApplicationContext context, StartSettings settings) {
        boolean isAnyGiven =
                settings.sources().stream().anyMatch(each -> each.getPropertyNames().length > 0);
        if (!isAnyGiven) {
            // A start without settings need not wait for the names of all.
            return List.of();
        }
        var warnings = new ArrayList<String>();
        services(context)
                .forEach((prefix, known) -> {
                    for (OriginTrackedMapPropertySource source : settings.sources()) {
                        Arrays.stream(source.getPropertyNames())
                                .filter(name -> name.startsWith(prefix) && !isOneOf(known, name))
                                .forEach(name -> warnings.add(warning(source, name, known)));
                    }
                });
        return warnings;
    }

    /** The names of each service's properties, by how they begin. */
    private static Map<String, List<String>> services(ApplicationContext context) {
        var services = new TreeMap<String, List<String>>();
        for (ConfigurationPropertiesBean bean :
                ConfigurationPropertiesBean.getAll(context).values()) {
            String prefix = bean.getAnnotation().prefix();
            Class<?> type = bean.asBindTarget().getType().resolve(Object.class);
            if (prefix.startsWith(TAFFRAIL) && type.isRecord()) {
                services.put(prefix + ".", names(prefix, type));
            }
        }
        return services;
    }

    private static List<String> names(String prefix, Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .flatMap(component -> {
                    String name = prefix + "." + kebab(component.getName());
                    return component.getType().isRecord()
                            ? names(name, component.getType()).stream()
                            : Stream.of(name);
                })
                .toList();
    }

    private static String kebab(String name) {
        return name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    /** Spring takes any mixture of dashes and capitals, and there may be more behind the name. */
    private static boolean isOneOf(List<String> known, String name) {
        ConfigurationPropertyName given = ConfigurationPropertyName.adapt(name, '.');
        return known.stream()
                .map(ConfigurationPropertyName::of)
                .anyMatch(each -> each.equals(given) || each.isAncestorOf(given));
    }

    private static String warning(
            OriginTrackedMapPropertySource source, String name, List<String> known) {
        String meant = NearestName.of(name, known);
        return "%s: %s is not a known setting and has no effect: %s"
                .formatted(
                        source.getOrigin(name),
                        name,
                        meant == null
                                ? "see docs/reference/settings.md for all settings"
                                : "did you mean " + meant + "?");
    }
}
