package io.taffrail.service.settings;

import io.taffrail.kernel.config.ListenerConfigs;
import io.taffrail.kernel.config.SettingsReview;
import io.taffrail.kernel.metadata.NodeRole;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Translates Kafka's settings for a node's identity and addresses into service properties. An
 * instance handles the settings of one source.
 */
final class NodeSettingsTranslator {

    /**
     * The setting names of the two options of {@code taffrail up} that have no Kafka equivalent.
     */
    static final String DATA = "taffrail.data";

    static final String ADVERTISE = "taffrail.advertise";

    static final Set<String> UP_OPTIONS = Set.of(DATA, ADVERTISE);

    private static final Set<String> LISTENER_SETTINGS =
            Set.of(
                    "listeners",
                    "advertised.listeners",
                    KafkaListeners.OWN_PROTOCOL,
                    ListenerConfigs.INTER_BROKER_LISTENER_NAME,
                    ListenerConfigs.CONTROLLER_LISTENER_NAMES,
                    ListenerConfigs.LISTENER_SECURITY_PROTOCOL_MAP);

    private static final Set<String> OTHERS =
            Set.of(
                    "node.id",
                    "broker.id",
                    "broker.rack",
                    "process.roles",
                    "log.dirs",
                    "log.dir",
                    "metadata.log.dir",
                    "controller.quorum.bootstrap.servers",
                    "controller.quorum.voters");

    /** Receives a property that is derived from a setting. The first value for a name wins. */
    interface Target {
        void put(GivenSetting from, String property, String value);
    }

    private final Service service;
    private final Target target;
    private final Map<String, GivenSetting> settings = new HashMap<>();
    private final Set<String> used = new HashSet<>();

    NodeSettingsTranslator(Service service, Target target) {
        this.service = service;
        this.target = target;
    }

    static boolean handles(String name) {
        return LISTENER_SETTINGS.contains(name)
                || OTHERS.contains(name)
                || UP_OPTIONS.contains(name);
    }

    /** Collects the setting if it is one of these, and returns whether it is. */
    boolean collect(GivenSetting setting) {
        boolean isHandled = handles(setting.name());
        if (isHandled) {
            settings.put(setting.name(), setting);
        }
        return isHandled;
    }

    /** Call this after all settings are collected, because some depend on each other. */
    void translate(SettingsNotes notes) {
        namesOfListeners();
        switch (service) {
            case ALL -> {
                copyNodeId("taffrail.broker.node-id");
                copy("broker.rack", "taffrail.broker.rack", "taffrail.gateway.rack");
                directories();
                advertise();
                brokerListeners();
                useIf("process.roles", roles -> roles.containsAll(List.of("broker", "controller")));
                useIf("controller.quorum.bootstrap.servers", controllers -> controllers.size() < 2);
                useIf("controller.quorum.voters", controllers -> controllers.size() < 2);
            }
            case BROKER -> {
                copyNodeId("taffrail.broker.node-id");
                copy("broker.rack", "taffrail.broker.rack");
                directories();
                brokerListeners();
                controllers("taffrail.broker.controllers");
                useIf("process.roles", roles -> roles.contains("broker"));
            }
            case CONTROLLER -> {
                copy("node.id", "taffrail.controller.node-id");
                copy("broker.rack");
                directories();
                controllerListener();
                useIf("process.roles", roles -> roles.contains("controller"));
            }
            case GATEWAY -> {
                copy("broker.rack", "taffrail.gateway.rack");
                controllers("taffrail.gateway.controllers");
            }
        }
        for (GivenSetting setting : settings.values()) {
            if (!used.contains(setting.name())) {
                notes.hasNoEffect(setting, remedy(setting.name()));
            }
        }
    }

    private String remedy(String name) {
        String remedy = SettingsReview.remedy(name);
        return service == Service.GATEWAY || remedy == null
                ? "it applies to brokers and controllers, but this is a gateway"
                : remedy;
    }

    private @Nullable GivenSetting use(String name) {
        used.add(name);
        return settings.get(name);
    }

    private void copy(String name, String... properties) {
        GivenSetting setting = use(name);
        if (setting != null) {
            for (String property : properties) {
                target.put(setting, property, setting.value());
            }
        }
    }

    /** The older {@code broker.id} applies if {@code node.id} is absent. */
    private void copyNodeId(String property) {
        GivenSetting older = use("broker.id");
        GivenSetting newer = use("node.id");
        GivenSetting id = newer == null ? older : newer;
        if (id == null) {
            return;
        }
        if (!id.value().matches("\\d{1,3}")) {
            throw id.invalid(
                    "%s %s is not a valid broker id: use 0 to %d"
                            .formatted(id.name(), id.value(), NodeRole.FIRST_GATEWAY_ID - 1));
        }
        target.put(id, property, id.value());
    }

    private void useIf(String name, Predicate<List<String>> matches) {
        GivenSetting setting = settings.get(name);
        if (setting != null && matches.test(words(setting))) {
            used.add(name);
        }
    }

    private static List<String> words(GivenSetting list) {
        return Arrays.stream(list.value().split(","))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /**
     * Controllers and brokers each use their own subdirectory, so that they can share a settings
     * file.
     */
    private void directories() {
        GivenSetting older = use("log.dir");
        GivenSetting newer = use("log.dirs");
        GivenSetting option = use(DATA);
        GivenSetting logs = option != null ? option : newer != null ? newer : older;
        if (logs != null) {
            // The option names a single directory, which may contain a comma.
            logs(logs, option != null ? List.of(option.value()) : words(logs));
        }
        GivenSetting metadata = use("metadata.log.dir");
        if (metadata != null && option == null) {
            controllerDirectory(metadata, metadata.value());
        }
    }

    private void logs(GivenSetting from, List<String> directories) {
        if (directories.isEmpty() || directories.getFirst().isBlank()) {
            throw from.invalid(from.name() + " is empty: specify a directory");
        }
        for (int i = 0; i < directories.size(); i++) {
            Path directory = directory(directories.get(i));
            target.put(from, DATA + "[" + i + "]", directory.toString());
            target.put(
                    from,
                    "taffrail.broker.log-directories[" + i + "]",
                    directory.resolve("broker").toString());
        }
        if (from.name().equals(DATA) || !settings.containsKey("metadata.log.dir")) {
            controllerDirectory(from, directories.getFirst());
        }
    }

    private void controllerDirectory(GivenSetting from, String parent) {
        target.put(
                from,
                "taffrail.controller.data-dir",
                directory(parent).resolve("controller").toString());
    }

    /** An absolute path, so that messages show the full location. */
    private static Path directory(String name) {
        return Path.of(name).toAbsolutePath().normalize();
    }

    private void brokerListeners() {
        KafkaListeners all = KafkaListeners.of(settings);
        used.addAll(LISTENER_SETTINGS);
        GivenSetting bound = settings.get("listeners");
        if (bound != null) {
            if (all.own() != null) {
                target.put(bound, "taffrail.broker.host", all.own().host());
                target.put(bound, "taffrail.broker.port", "" + all.own().port());
            }
            target.put(bound, "taffrail.broker.further-listeners", joined(all.additional()));
        }
        GivenSetting advertised = settings.get("advertised.listeners");
        if (advertised != null) {
            if (all.ownAdvertised() != null) {
                advertise(advertised, all.ownAdvertised().host(), all.ownAdvertised().port());
            }
            target.put(
                    advertised,
                    "taffrail.broker.further-advertised",
                    joined(all.additionalAdvertised()));
        }
    }

    /** Passes the listener names to all services, which need them for per-listener settings. */
    private void namesOfListeners() {
        KafkaListeners.Listener own = KafkaListeners.of(settings).own();
        GivenSetting bound = settings.get("listeners");
        if (own != null && bound != null) {
            putListenerSetting(bound, ListenerConfigs.INTER_BROKER_LISTENER_NAME, own.name());
        }
        for (String name :
                List.of(
                        ListenerConfigs.INTER_BROKER_LISTENER_NAME,
                        ListenerConfigs.CONTROLLER_LISTENER_NAMES,
                        ListenerConfigs.LISTENER_SECURITY_PROTOCOL_MAP)) {
            GivenSetting setting = use(name);
            if (setting != null) {
                putListenerSetting(setting, name, setting.value());
            }
        }
        used.add(KafkaListeners.OWN_PROTOCOL);
    }

    private void putListenerSetting(GivenSetting from, String name, String value) {
        service.propertiesOf(name).forEach(property -> target.put(from, property, value));
    }

    private static String joined(List<KafkaListeners.Listener> listeners) {
        return listeners.stream()
                .map(KafkaListeners.Listener::toString)
                .collect(Collectors.joining(","));
    }

    private void controllerListener() {
        KafkaListeners.Listener own = KafkaListeners.of(settings).controller();
        used.addAll(LISTENER_SETTINGS);
        GivenSetting bound = settings.get("listeners");
        if (bound != null && own != null) {
            target.put(bound, "taffrail.controller.host", own.host());
            target.put(bound, "taffrail.controller.kafka-port", "" + own.port());
        }
    }

    private void advertise() {
        GivenSetting setting = use(ADVERTISE);
        if (setting != null) {
            try {
                var address = AdvertisedAddress.parse(setting.value());
                advertise(setting, address.host(), address.port());
            } catch (IllegalArgumentException e) {
                throw setting.invalid(
                        setting.name() + " " + setting.value() + ": " + e.getMessage());
            }
        }
    }

    private void advertise(GivenSetting from, String host, int port) {
        target.put(from, "taffrail.broker.advertised-host", host);
        target.put(from, "taffrail.broker.advertised-port", "" + port);
        if (service == Service.ALL) {
            target.put(from, "taffrail.gateway.advertised-host", host);
        }
    }

    /** A voter entry has the node id before the address. */
    private void controllers(String property) {
        GivenSetting voters = use("controller.quorum.voters");
        GivenSetting servers = use("controller.quorum.bootstrap.servers");
        GivenSetting named = servers == null ? voters : servers;
        if (named != null && !named.value().isEmpty()) {
            target.put(
                    named,
                    property,
                    words(named).stream()
                            .map(word -> word.substring(word.indexOf('@') + 1))
                            .collect(Collectors.joining(",")));
        }
    }
}
