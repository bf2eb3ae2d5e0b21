package io.taffrail.service.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the warnings and notes about settings that are logged at startup. Settings with the same
 * message share a line, because a file written for Kafka can have many.
 */
final class SettingsNotes {

    private record Cause(String source, String why) {}

    private final Map<Cause, List<GivenSetting>> withoutEffect = new LinkedHashMap<>();
    private final List<GivenSetting> unneeded = new ArrayList<>();
    private final List<String> others = new ArrayList<>();

    /**
     * @param why what to do instead
     */
    void hasNoEffect(GivenSetting setting, String why) {
        withoutEffect
                .computeIfAbsent(new Cause(setting.source(), why), _ -> new ArrayList<>())
                .add(setting);
    }

    /** Notes a known setting in the file that has no effect and is not needed. */
    void isNotNeeded(GivenSetting setting) {
        unneeded.add(setting);
    }

    void add(GivenSetting setting, String what) {
        others.add(setting.location() + ": " + setting.name() + " " + what);
    }

    List<String> warnings() {
        var lines = new ArrayList<>(others);
        withoutEffect.forEach((cause, settings) ->
                lines.add(
                        "%s %s no effect: %s"
                                .formatted(
                                        named(settings),
                                        settings.size() == 1 ? "has" : "have",
                                        cause.why())));
        return lines;
    }

    /** Informational messages. */
    List<String> remarks() {
        return unneeded.isEmpty()
                ? List.of()
                : List.of(
                        "%s %s not needed by Taffrail and ignored (docs/reference/settings.md)"
                                .formatted(named(unneeded), unneeded.size() == 1 ? "is" : "are"));
    }

    /** The location and names of the settings. */
    private static String named(List<GivenSetting> settings) {
        GivenSetting first = settings.getFirst();
        String lines = String.join(", ", settings.stream().map(each -> "" + each.line()).toList());
        return "%s%s: %s"
                .formatted(
                        first.source(),
                        first.line() == 0
                                ? ""
                                : (settings.size() == 1 ? ", line " : ", lines ") + lines,
                        String.join(", ", settings.stream().map(GivenSetting::name).toList()));
    }
}
