package io.taffrail.cli.plugin;

import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * A plugin as its authors publish it. Its directory is named after the file.
 *
 * @param source a URL or a path
 * @param type the file's extension, in lowercase
 */
record PluginArchive(String source, String name, String type, String sha256)
        implements Installable {

    private static final Pattern FILE =
            Pattern.compile("(?i)(?:.*/)?([^/.][^/]*)\\.(zip|jar|tar|tgz|tar\\.gz)");

    /** Holds the archive's checksum, so that a restarted container downloads nothing. */
    private static final String RECEIPT = ".archive-sha256";

    /**
     * @param argument {@code FILE[#sha256=HEX]} or {@code URL#sha256=HEX}
     */
    static PluginArchive parse(String argument) throws IOException {
        String[] parts = argument.split("#sha256=", 2);
        String source = parts[0];
        Optional<Path> local = Downloads.localFile(source);
        Matcher file =
                FILE.matcher(
                        local.isPresent()
                                ? local.get().toString()
                                : HttpUrls.parse(source, "The archive's URL").getPath());
        if (!file.matches()) {
            throw new CommandFailure(
                    "Unknown plugin %s. Use one of %s, or a .zip, .tar, .tar.gz, .tgz or .jar file."
                            .formatted(HttpUrls.printable(source), Catalogue.labels()));
        }
        String sha256 =
                parts.length > 1
                        ? parts[1]
                        : local.isPresent() ? Checksums.sha256(local.get()) : "";
        if (!sha256.matches("\\p{XDigit}{64}")) {
            throw new CommandFailure(
                    "%s has no valid checksum. Append #sha256= and 64 hexadecimal digits, or install a downloaded file without one."
                            .formatted(HttpUrls.printable(source)));
        }
        return new PluginArchive(
                source,
                file.group(1),
                file.group(2).toLowerCase(Locale.ROOT),
                sha256.toLowerCase(Locale.ROOT));
    }

    @Override
    public Path location() {
        return ConnectHome.PLUGINS.resolve(name);
    }

    @Override
    public boolean isInstalledIn(Path directory) throws IOException {
        Path receipt = directory.resolve(RECEIPT);
        return Files.exists(receipt) && Files.readString(receipt).equals(sha256);
    }

    @Override
    public void writeTo(Path directory, Downloads downloads) throws IOException {
        Path archive = directory.resolve(name + "." + type);
        try (var progress = new DownloadProgress(location(), DownloadProgress.UNKNOWN_SIZE)) {
            downloads.copy(source, sha256, archive, progress);
        }
        try {
            if (!type.equals("jar")) {
                Archives.unpack(archive, directory);
                Files.delete(archive);
            }
            requireJars(directory);
        } catch (IOException e) {
            throw new CommandFailure(
                    "Cannot install %s: %s. Check that it is the complete binary release of a plugin, and that the disk has free space."
                            .formatted(HttpUrls.printable(source), e.getMessage()));
        }
        Files.writeString(directory.resolve(RECEIPT), sha256);
    }

    private static void requireJars(Path directory) throws IOException {
        List<Path> jars =
                FileTrees.childrenFirst(directory).stream()
                        .filter(file ->
                                Files.isRegularFile(file) && file.toString().endsWith(".jar"))
                        .toList();
        if (jars.isEmpty()) {
            throw new IOException("it contains no jar");
        }
        for (Path jar : jars) {
            try {
                new ZipFile(jar.toFile()).close();
            } catch (ZipException e) {
                throw new IOException(jar.getFileName() + " is not a valid jar", e);
            }
        }
    }
}
