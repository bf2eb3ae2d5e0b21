package io.taffrail.cli.connector;

import io.taffrail.cli.command.CommandFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The plugins that are installed on a worker. */
record InstalledPlugins(List<Plugin> plugins) {

    private static final String SUFFIX = "Connector";

    /** The minimum similarity for a name to be suggested. */
    private static final double SIMILARITY_MIN = 0.4;

    /**
     * @param name the fully qualified class name
     * @param type such as source, sink, converter
     */
    record Plugin(String name, String type, String version) {

        private String simpleName() {
            return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
        }

        /** A worker also accepts the simple class name, with or without the suffix Connector. */
        boolean hasName(String given) {
            String simple = simpleName();
            return given.equals(name)
                    || given.equals(simple)
                    || simple.endsWith(SUFFIX) && (given + SUFFIX).equals(simple);
        }
    }

    /**
     * @param hasAll whether to include converters, transforms and other plugin types
     */
    static InstalledPlugins of(ConnectClient connect, boolean hasAll) throws InterruptedException {
        List<Plugin> plugins = new ArrayList<>();
        for (JsonNode each : connect.get("/connector-plugins?connectorsOnly=" + !hasAll)) {
            plugins.add(
                    new Plugin(
                            each.path("class").asString(""),
                            each.path("type").asString("-"),
                            each.path("version").asString("-")));
        }
        plugins.sort(Comparator.comparing(Plugin::type).thenComparing(Plugin::name));
        return new InstalledPlugins(List.copyOf(plugins));
    }

    /**
     * @param given null if the settings name no class
     * @throws CommandFailure if no connector has that name
     */
    void require(@Nullable String given) {
        String remedy = "List the installed connectors with `taffrail connector plugins`.";
        if (given == null || given.isBlank()) {
            throw new CommandFailure("connector.class is required. " + remedy);
        }
        if (plugins.stream().noneMatch(each -> each.hasName(given))) {
            String nearest =
                    plugins.stream()
                            .filter(each -> similarity(each, given) >= SIMILARITY_MIN)
                            .max(Comparator.comparingDouble(each -> similarity(each, given)))
                            .map(each -> " Did you mean " + each.name() + "?")
                            .orElse("");
            throw new CommandFailure(
                    "The connector %s is not installed.%s %s".formatted(given, nearest, remedy));
        }
    }

    /** The Dice coefficient of the two names' letter pairs, from 0 to 1. */
    private static double similarity(Plugin plugin, String given) {
        Set<String> known = pairs(plugin.simpleName());
        Set<String> meant = pairs(given.substring(given.lastIndexOf('.') + 1));
        long common = known.stream().filter(meant::contains).count();
        return 2.0 * common / Math.max(1, known.size() + meant.size());
    }

    private static Set<String> pairs(String name) {
        String letters = name.toLowerCase(Locale.ROOT);
        return IntStream.range(1, letters.length())
                .mapToObj(end -> letters.substring(end - 1, end + 1))
                .collect(Collectors.toSet());
    }
}
