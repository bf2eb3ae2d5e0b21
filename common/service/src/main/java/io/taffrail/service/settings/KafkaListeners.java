package io.taffrail.service.settings;

import io.taffrail.kernel.config.ListenerConfigs;
import io.taffrail.kernel.config.ListenerProtocol;
import io.taffrail.kernel.config.ListenerSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's {@code listeners} and related settings. The inter-broker listener becomes Taffrail's
 * primary listener, the controller listener belongs to the controller, and all others are
 * additional listeners.
 *
 * @param own null if only its advertised address is set
 */
record KafkaListeners(
        @Nullable Listener own,
        @Nullable Listener ownAdvertised,
        @Nullable Listener controller,
        List<Listener> additional,
        List<Listener> additionalAdvertised) {

    private static final Pattern FORM = Pattern.compile("([\\w.-]+)://(.*):(\\d{1,5})");

    static final String OWN_PROTOCOL = "security.inter.broker.protocol";

    /** A listener's name and address. */
    record Listener(String name, String host, int port) {

        @Override
        public String toString() {
            return name + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    /**
     * @param settings keyed by Kafka's names
     * @throws IllegalArgumentException if a setting cannot be parsed
     */
    static KafkaListeners of(Map<String, GivenSetting> settings) {
        List<String> controllers =
                names(
                        settings.get(ListenerConfigs.CONTROLLER_LISTENER_NAMES),
                        List.of("CONTROLLER"));
        List<Listener> bound = listeners(settings.get("listeners"));
        List<Listener> advertised = listeners(settings.get("advertised.listeners"));

        Listener controller = first(bound, controllers);
        bound.removeIf(each -> controllers.contains(each.name()));
        advertised.removeIf(each -> controllers.contains(each.name()));
        List<Listener> either = bound.isEmpty() ? advertised : bound;
        List<String> interBrokerNames =
                names(
                        settings.get(ListenerConfigs.INTER_BROKER_LISTENER_NAME),
                        firstOfProtocol(either, settings));
        Listener own = first(bound, interBrokerNames);
        Listener ownAdvertised = first(advertised, interBrokerNames);
        GivenSetting byName = settings.get(ListenerConfigs.INTER_BROKER_LISTENER_NAME);
        GivenSetting named = byName == null ? settings.get(OWN_PROTOCOL) : byName;
        if (named != null && own == null && !bound.isEmpty()) {
            throw named.invalid(
                    "%s %s does not match any listener: the listeners are %s"
                            .formatted(named.name(), named.value(), bound));
        }
        bound.remove(own);
        advertised.remove(ownAdvertised);
        return new KafkaListeners(own, ownAdvertised, controller, bound, advertised);
    }

    /** As in Kafka, the inter-broker listener can also be identified by its security protocol. */
    private static List<String> firstOfProtocol(
            List<Listener> listeners, Map<String, GivenSetting> settings) {
        GivenSetting map = settings.get(ListenerConfigs.LISTENER_SECURITY_PROTOCOL_MAP);
        var protocols =
                map == null
                        ? ListenerSettings.NONE
                        : new ListenerSettings(Map.of(map.name(), map.value()));
        GivenSetting wanted = settings.get(OWN_PROTOCOL);
        var found = new ArrayList<String>();
        for (Listener listener : listeners) {
            // Fails for an unknown protocol, so that a listener never silently falls back to
            // plaintext.
            ListenerProtocol protocol = protocol(protocols, listener, map);
            if (wanted == null || protocol.name().equals(wanted.value())) {
                found.add(listener.name());
            }
        }
        return found.stream().limit(1).toList();
    }

    private static ListenerProtocol protocol(
            ListenerSettings protocols, Listener listener, @Nullable GivenSetting map) {
        try {
            return protocols.protocol(listener.name());
        } catch (IllegalArgumentException e) {
            throw map == null ? e : map.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static @Nullable Listener first(List<Listener> listeners, List<String> names) {
        return listeners.stream()
                .filter(each -> names.contains(each.name()))
                .findFirst()
                .orElse(null);
    }

    private static List<String> names(@Nullable GivenSetting list, List<String> otherwise) {
        return list == null || list.value().isEmpty()
                ? otherwise
                : words(list).map(word -> word.toUpperCase(Locale.ROOT)).toList();
    }

    private static Stream<String> words(GivenSetting list) {
        return Arrays.stream(list.value().split(","))
                .map(String::strip)
                .filter(word -> !word.isEmpty());
    }

    private static List<Listener> listeners(@Nullable GivenSetting list) {
        var listeners = new ArrayList<Listener>();
        if (list != null) {
            words(list).forEach(word -> listeners.add(listener(list, word)));
        }
        return listeners;
    }

    private static Listener listener(GivenSetting list, String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(3)) > 65_535) {
            throw list.invalid(
                    ("%s contains the invalid listener '%s': use NAME://host:port, for example"
                                    + " PLAINTEXT://localhost:9092")
                            .formatted(list.name(), text));
        }
        String name = parts.group(1).toUpperCase(Locale.ROOT);
        String host = parts.group(2).replace("[", "").replace("]", "").strip();
        return new Listener(
                name, host.isEmpty() ? "0.0.0.0" : host, Integer.parseInt(parts.group(3)));
    }
}
