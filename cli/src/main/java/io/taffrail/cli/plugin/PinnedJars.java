package io.taffrail.cli.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Jars in a Maven repository, with their checksums.
 *
 * @param jars the main one first
 */
record PinnedJars(Path location, String repository, List<Jar> jars) implements Installable {

    /**
     * @param path {@code GROUP/ARTIFACT/VERSION/FILE}
     */
    record Jar(String sha256, long sizeBytes, String path) {

        Path in(Path directory) {
            return directory.resolve(path.substring(path.lastIndexOf('/') + 1));
        }
    }

    String version() {
        Path main = Path.of(jars.getFirst().path());
        return main.getName(main.getNameCount() - 2).toString();
    }

    long sizeBytes() {
        return jars.stream().mapToLong(Jar::sizeBytes).sum();
    }

    /** Additional files are allowed, because users add JDBC drivers. */
    @Override
    public boolean isInstalledIn(Path directory) throws IOException {
        for (Jar jar : jars) {
            Path file = jar.in(directory);
            if (!Files.isRegularFile(file) || !Checksums.sha256(file).equals(jar.sha256())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void writeTo(Path directory, Downloads downloads) throws IOException {
        try (var progress = new DownloadProgress(location, sizeBytes())) {
            for (Jar jar : jars) {
                String source = repository.replaceFirst("/+$", "") + "/" + jar.path();
                downloads.copy(source, jar.sha256(), jar.in(directory), progress);
            }
        }
    }
}
