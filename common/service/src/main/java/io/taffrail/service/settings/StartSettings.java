package io.taffrail.service.settings;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.SettingsReview;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginTrackedValue;

/**
 * All startup settings of a service, as its properties. The command line overrides environment
 * variables, which override the file. The file can change what `taffrail secure` has written into
 * the data directory, but cannot turn security off.
 */
public final class StartSettings {

    /** The prefixes of the services' own properties. All other names are Kafka settings. */
    private static final List<String> OWN_NAMES =
            List.of("taffrail.", "server.", "spring.", "springdoc.", "management.", "logging.");

    /** Prefixes of the security settings that the file may override. */
    private static final List<String> ADJUSTABLE =
            List.of("sasl.", "ssl.", "super.users", "server.ssl.certificate", "server.ssl.trust-");

    private final Service service;
    private final Path dataDirectory;
    private final SettingsNotes notes = new SettingsNotes();
    private final Set<String> decided = new HashSet<>();
    private final Map<String, Object> commandLineProperties;
    private final List<OriginTrackedMapPropertySource> sources;

    private StartSettings(
            Service service,
            List<GivenSetting> commandLine,
            List<GivenSetting> variables,
            List<GivenSetting> secured,
            List<GivenSetting> file) {
        this.service = service;
        this.dataDirectory = SecuredData.directory(List.of(commandLine, variables, file));
        this.commandLineProperties = translate(commandLine);
        this.sources =
                List.of(
                        new OriginTrackedMapPropertySource(
                                "settings from environment variables", translate(variables), true),
                        new OriginTrackedMapPropertySource(
                                "security settings", translate(notOverridden(secured, file)), true),
                        new OriginTrackedMapPropertySource(
                                "settings from the file", translate(file), true));
    }

    /**
     * @param commandLine the command-line settings that are not Spring's
     * @param file null for none
     * @throws IllegalArgumentException if the file or a setting in it is invalid
     */
    public static StartSettings read(
            Service service,
            List<GivenSetting> commandLine,
            Map<String, String> variables,
            @Nullable Path file) {
        List<GivenSetting> ofVariables = SettingsVariables.in(variables);
        List<GivenSetting> ofFile = file == null ? List.of() : SettingsFile.read(file);
        return new StartSettings(
                service,
                commandLine,
                ofVariables,
                service == Service.ALL
                        ? SecuredData.settings(List.of(commandLine, ofVariables, ofFile))
                        : List.of(),
                ofFile);
    }

    /**
     * Whether a Kafka setting defines a node's identity or addresses. Such a setting takes effect
     * at startup, although {@link SettingsReview} has a remedy for it when it is set elsewhere.
     */
    public static boolean isNodeSetting(String name) {
        return NodeSettingsTranslator.handles(name);
    }

    /** Where `taffrail up` keeps the files that apply to all its services. */
    public Path dataDirectory() {
        return dataDirectory;
    }

    /** The command-line settings as Spring arguments. */
    public List<String> asArguments() {
        return commandLineProperties.entrySet().stream()
                .map(property -> "--" + property.getKey() + "=" + property.getValue())
                .toList();
    }

    /** In order of precedence: environment variables, security settings, the file. */
    public List<OriginTrackedMapPropertySource> sources() {
        return sources;
    }

    /** A warning for each setting that does not have its expected effect. */
    public List<String> warnings() {
        return notes.warnings();
    }

    /** A note about the settings that are accepted but not needed. */
    public List<String> remarks() {
        return notes.remarks();
    }

    private List<GivenSetting> notOverridden(List<GivenSetting> secured, List<GivenSetting> file) {
        var kept = new LinkedHashMap<String, GivenSetting>();
        lastOfEach(secured).forEach(each -> kept.put(each.name(), each));
        for (GivenSetting setting : file) {
            GivenSetting own = kept.get(setting.name());
            if (own == null || own.value().equals(setting.value())) {
                continue;
            }
            if (!setting.value().isBlank()
                    && ADJUSTABLE.stream().anyMatch(setting.name()::startsWith)) {
                kept.remove(setting.name());
            } else {
                notes.hasNoEffect(setting, "the node is secured, so change it in " + own.source());
            }
        }
        return List.copyOf(kept.values());
    }

    /** Translates the settings of one source. */
    private Map<String, Object> translate(List<GivenSetting> settings) {
        var properties = new LinkedHashMap<String, Object>();
        var nodeSettings =
                new NodeSettingsTranslator(
                        service,
                        (from, property, value) -> {
                            Origin origin = new SettingOrigin(from.location());
                            properties.putIfAbsent(property, OriginTrackedValue.of(value, origin));
                        });
        Collection<GivenSetting> lastOfEach = lastOfEach(settings);
        for (GivenSetting setting : lastOfEach) {
            if (OWN_NAMES.stream().anyMatch(setting.name()::startsWith) && !isUpOption(setting)) {
                put(properties, setting, setting.name());
            } else if (!nodeSettings.collect(setting)) {
                brokerSetting(properties, setting);
            }
        }
        nodeSettings.translate(notes);
        lastOfEach.forEach(setting -> decided.addAll(BrokerConfigs.synonyms(setting.name())));
        return properties;
    }

    private boolean isUpOption(GivenSetting setting) {
        return NodeSettingsTranslator.UP_OPTIONS.contains(setting.name()) && service == Service.ALL;
    }

    private Collection<GivenSetting> lastOfEach(List<GivenSetting> settings) {
        var byName = new LinkedHashMap<String, GivenSetting>();
        for (GivenSetting setting : settings) {
            GivenSetting before = byName.put(setting.name(), setting);
            if (before != null && before.line() > 0 && !before.value().equals(setting.value())) {
                notes.add(setting, replaced(setting, before));
            }
        }
        return byName.values();
    }

    private static String replaced(GivenSetting setting, GivenSetting before) {
        ConfigKey key = BrokerConfigs.find(setting.name());
        return key != null && key.isSecret()
                ? "overrides line %d: remove one of them".formatted(before.line())
                : "%s overrides %s on line %d: remove one of them"
                        .formatted(setting.value(), before.value(), before.line());
    }

    private void brokerSetting(Map<String, Object> properties, GivenSetting setting) {
        String name = setting.name();
        if (decided.contains(name)) {
            // A synonym in another unit could otherwise override the value from a source with
            // higher precedence.
            return;
        }
        ConfigKey key = BrokerConfigs.find(name);
        if (key == null) {
            String remedy = SettingsReview.remedy(name);
            if (remedy == null) {
                notes.add(setting, SettingsReview.unknown(name));
            } else {
                notes.hasNoEffect(setting, remedy);
            }
            // Other lines may refer to it, as in ${name}.
            put(properties, setting, name);
            return;
        }
        key.rejection(key.canonical(setting.value()))
                .ifPresent(rejection -> {
                    throw setting.invalid(rejection.message());
                });
        if (key.isSecret() && setting.source().startsWith("--")) {
            notes.add(
                    setting,
                    "is visible to every user of this machine in the process list: move it to the --config file");
        }
        if (!key.use().hasEffect() && setting.line() > 0) {
            notes.isNotNeeded(setting);
        }
        service.propertiesOf(name).forEach(property -> put(properties, setting, property));
    }

    private static void put(Map<String, Object> properties, GivenSetting setting, String property) {
        properties.put(
                property,
                OriginTrackedValue.of(setting.value(), new SettingOrigin(setting.location())));
    }

    /** The location that Spring reports for an invalid value. */
    private record SettingOrigin(String where) implements Origin {
        @Override
        public String toString() {
            return where;
        }
    }
}
