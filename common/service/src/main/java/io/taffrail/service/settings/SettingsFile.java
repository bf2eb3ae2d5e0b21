package io.taffrail.service.settings;

import io.taffrail.text.PropertiesText;
import io.taffrail.text.TextFile;
import java.nio.file.Path;
import java.util.List;

/** A node's properties file, with the line of each setting. */
final class SettingsFile {
    private SettingsFile() {}

    /**
     * @throws IllegalArgumentException naming the file, and the line if there is one
     */
    static List<GivenSetting> read(Path file) {
        return parse(file.toString(), TextFile.read(file, "Check the path after --config."));
    }

    static List<GivenSetting> parse(String source, String text) {
        return PropertiesText.entries(source, text).stream()
                .map(entry -> setting(source, entry))
                .toList();
    }

    private static GivenSetting setting(String source, PropertiesText.Entry entry) {
        boolean hasValue = !entry.value().isEmpty() || entry.text().matches("(?s).*[=:].*");
        if (entry.name().isEmpty() || !hasValue) {
            throw new IllegalArgumentException(
                    "%s, line %d: '%s' is not a setting: use name=value"
                            .formatted(source, entry.line(), entry.text().strip()));
        }
        return new GivenSetting(entry.name(), entry.value(), source, entry.line());
    }
}
