package io.taffrail.cli.cluster;

import io.taffrail.cli.command.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/** Keeps the brokers' object store, so that a broker that is restarted later has the same one. */
final class StorageFile {

    private static final String NAME = "storage.properties";

    private StorageFile() {}

    static Map<String, String> read(Path directory) throws IOException {
        var properties = new Properties();
        if (Files.exists(directory.resolve(NAME))) {
            try (var in = Files.newBufferedReader(directory.resolve(NAME))) {
                properties.load(in);
            }
        }
        var settings = new HashMap<String, String>();
        properties.forEach((name, value) -> settings.put(name.toString(), value.toString()));
        return settings;
    }

    /** Stores nothing if the result is invalid, because a URL could contain credentials. */
    static void update(Path directory, Map<String, String> changes, Map<String, String> environment)
            throws IOException {
        Map<String, String> settings = read(directory);
        settings.putAll(changes);
        settings.values().removeIf(String::isBlank);
        // Each node has its own working directory.
        settings.computeIfPresent(
                "taffrail.storage.s3-ca-file",
                (_, file) -> Path.of(file).toAbsolutePath().toString());
        var _ = new StorageSettings(settings, environment).location();

        var properties = new Properties();
        properties.putAll(settings);
        Files.createDirectories(directory);
        try (var out = Files.newBufferedWriter(directory.resolve(NAME))) {
            properties.store(out, "written by taffrail cluster up");
        }
    }
}
