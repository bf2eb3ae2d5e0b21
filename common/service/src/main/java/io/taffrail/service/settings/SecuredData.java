package io.taffrail.service.settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings that {@code taffrail secure} writes into a data directory. A node that starts with
 * the directory applies them automatically, so that it is never unsecured by mistake.
 */
final class SecuredData {

    private static final String FILE = "security.properties";
    private static final String DEFAULT_DIRECTORY = "data";
    private static final String USERS = "first-users";

    /** The settings that name the directory, in order of precedence. */
    private static final List<String> NAMES =
            List.of(NodeSettingsTranslator.DATA, "log.dirs", "log.dir");

    private SecuredData() {}

    /**
     * @param sources the settings of each source, in order of precedence
     * @return empty if the directory is not secured
     */
    static List<GivenSetting> settings(List<List<GivenSetting>> sources) {
        Path file = directory(sources).resolve(FILE);
        return Files.isRegularFile(file)
                ? relocated(
                        SettingsFile.read(file),
                        file.toAbsolutePath().normalize().resolveSibling("security"))
                : List.of();
    }

    /** The file has absolute paths, which must follow a directory that was moved or copied. */
    private static List<GivenSetting> relocated(List<GivenSetting> settings, Path security) {
        String original =
                settings.stream()
                        .filter(each ->
                                each.name().equals("taffrail.controller.first-users-file")
                                        && each.value().endsWith("/security/" + USERS))
                        .map(each ->
                                each.value().substring(0, each.value().length() - USERS.length()))
                        .findFirst()
                        .orElse(null);
        if (original == null || !Files.exists(security.resolve(USERS))) {
            return settings;
        }
        return settings.stream()
                .map(each ->
                        new GivenSetting(
                                each.name(),
                                each.value()
                                        .replaceFirst(
                                                "^(file:)?" + Pattern.quote(original),
                                                "$1" + Matcher.quoteReplacement(security + "/")),
                                each.source(),
                                each.line()))
                .toList();
    }

    static Path directory(List<List<GivenSetting>> sources) {
        for (List<GivenSetting> source : sources) {
            for (String name : NAMES) {
                for (GivenSetting setting : source) {
                    if (setting.name().equals(name) && !setting.value().isBlank()) {
                        return Path.of(setting.value().split(",")[0].strip());
                    }
                }
            }
        }
        return Path.of(DEFAULT_DIRECTORY);
    }
}
