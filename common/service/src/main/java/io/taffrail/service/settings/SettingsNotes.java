package io.taffrail.service.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the one who wrote the settings should know about them at the start. Settings with the same
 * fate share a line, since a file made for Kafka can have many.
 */
final class SettingsNotes {

    private record Fate(String place, String why) {}

    private final Map<Fate, List<Given>> withoutEffect = new LinkedHashMap<>();
    private final List<Given> unneeded = new ArrayList<>();
    private final List<String> others = new ArrayList<>();

    /**
     * @param why what to do instead
     */
    void hasNoEffect(Given setting, String why) {
        withoutEffect
                .computeIfAbsent(new Fate(setting.place(), why), _ -> new ArrayList<>())
                .add(setting);
    }

    /** One of the file that is known, does nothing, and is not missed either. */
    void isNotNeeded(Given setting) {
        unneeded.add(setting);
    }

    void add(Given setting, String what) {
        others.add(setting.where() + ": " + setting.name() + " " + what);
    }

    List<String> warnings() {
        var lines = new ArrayList<>(others);
        withoutEffect.forEach((fate, settings) ->
                lines.add(
                        "%s %s no effect: %s"
                                .formatted(
                                        named(settings),
                                        settings.size() == 1 ? "has" : "have",
                                        fate.why())));
        return lines;
    }

    /** What is only worth knowing. */
    List<String> remarks() {
        return unneeded.isEmpty()
                ? List.of()
                : List.of(
                        "%s %s not needed by Taffrail and ignored (docs/reference/settings.md)"
                                .formatted(named(unneeded), unneeded.size() == 1 ? "is" : "are"));
    }

    /** Where they are, and their names. */
    private static String named(List<Given> settings) {
        Given first = settings.getFirst();
        String lines = String.join(", ", settings.stream().map(each -> "" + each.line()).toList());
        return "%s%s: %s"
                .formatted(
                        first.place(),
                        first.line() == 0
                                ? ""
                                : (settings.size() == 1 ? ", line " : ", lines ") + lines,
                        String.join(", ", settings.stream().map(Given::name).toList()));
    }
}
