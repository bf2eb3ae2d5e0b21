package io.taffrail.cli.connector;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The ordinary Connect settings of a pipeline.
 *
 * @param plugin its name for {@code connector install}
 * @param identity the settings that say what is copied where. The connector's offsets are valid
 *     only for those.
 * @param secrets the settings that are never printed
 */
record Template(
        String plugin, Map<String, String> settings, List<String> identity, Set<String> secrets) {

    /**
     * @param fixed one SETTING=VALUE on each line
     */
    static Template of(String plugin, List<String> identity, Set<String> secrets, String fixed) {
        return new Template(plugin, new TreeMap<>(), identity, secrets)
                .set("tasks.max", "1")
                .set("taffrail.auto.restart", "true")
                .add(fixed);
    }

    Template add(String lines) {
        lines.lines().map(line -> line.split("=", 2)).forEach(pair -> set(pair[0], pair[1]));
        return this;
    }

    /**
     * @param value null to omit the setting
     */
    Template set(String setting, @Nullable String value) {
        if (value != null) {
            settings.put(setting, value);
        }
        return this;
    }

    /** A name that needs no quotes in SQL. */
    static String identifier(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("\\W", "_");
    }
}
