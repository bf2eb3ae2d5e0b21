package io.taffrail.service.settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings that {@code taffrail secure} writes into a data folder. A node that is started with
 * the folder goes by them without being told, so that it is never open by mistake.
 */
final class SecuredData {

    private static final String FILE = "security.properties";
    private static final String FOLDER = "data";

    /** What names the folder, in the order in which a node looks at them. */
    private static final List<String> NAMES = List.of(NodeNames.DATA, "log.dirs", "log.dir");

    private SecuredData() {}

    /**
     * @param places the settings of each place, the strongest first
     * @return empty where the folder is not secured
     */
    static List<Given> settings(List<List<Given>> places) {
        Path file = folder(places).resolve(FILE);
        return Files.isRegularFile(file) ? SettingsFile.read(file) : List.of();
    }

    private static Path folder(List<List<Given>> places) {
        for (List<Given> place : places) {
            for (String name : NAMES) {
                for (Given setting : place) {
                    if (setting.name().equals(name) && !setting.value().isBlank()) {
                        return Path.of(setting.value().split(",")[0].strip());
                    }
                }
            }
        }
        return Path.of(FOLDER);
    }
}
