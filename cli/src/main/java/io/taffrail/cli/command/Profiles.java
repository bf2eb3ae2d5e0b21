package io.taffrail.cli.command;

import io.taffrail.text.TextFile;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The user's profiles: one properties file each, which only its owner can read. */
public record Profiles(Path directory) {
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,63}");
    private static final String SUFFIX = ".properties";
    private static final String CURRENT = "current";

    public static Profiles ofUser() {
        return of(System::getenv);
    }

    static Profiles of(Function<String, @Nullable String> environment) {
        String base = environment.apply("XDG_CONFIG_HOME");
        String home =
                Objects.requireNonNullElse(
                        environment.apply("HOME"), System.getProperty("user.home"));
        return new Profiles(
                (base == null || base.isBlank() ? Path.of(home, ".config") : Path.of(base))
                        .resolve("taffrail")
                        .resolve("profiles"));
    }

    public Path file(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new CommandFailure(
                    "Invalid profile name '%s'. Use up to 64 letters, digits, dots, dashes and underscores, starting with a letter or a digit."
                            .formatted(name));
        }
        Path file = directory.resolve(name + SUFFIX);
        if (Files.exists(file)) {
            requireOwnFile(name);
        }
        return file;
    }

    /** A file system that ignores letter case would open, replace or delete another profile. */
    private void requireOwnFile(String name) {
        List<String> alike;
        try {
            alike = names().stream().filter(name::equalsIgnoreCase).toList();
        } catch (IOException e) {
            throw new CommandFailure("Cannot list the profiles in " + directory + ": " + e);
        }
        if (!alike.isEmpty() && !alike.contains(name)) {
            throw new CommandFailure(
                    "Profile name %s collides with profile %s, because the file system ignores letter case. Use that spelling, or another name."
                            .formatted(name, alike.getFirst()));
        }
    }

    public List<String> names() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .filter(NAME.asMatchPredicate())
                    .sorted()
                    .toList();
        }
    }

    public void requireExisting(String name) {
        if (!Files.exists(file(name))) {
            throw new CommandFailure(
                    "Profile %s does not exist. List the profiles with `taffrail profile list`."
                            .formatted(name));
        }
    }

    public Profile get(String name) {
        requireExisting(name);
        return new Profile(name, CommandConfig.load(file(name)));
    }

    public void save(Profile profile) throws IOException {
        var text = new StringWriter();
        profile.properties().store(text, null);
        write(file(profile.name()), text.toString());
    }

    public void delete(String name) throws IOException {
        if (current().equals(Optional.of(name))) {
            use(null);
        }
        Files.delete(file(name));
    }

    /** The profile that {@link #use} has selected. */
    public Optional<String> current() {
        Path file = directory.resolve(CURRENT);
        return Files.exists(file)
                ? Optional.of(TextFile.read(file, "").strip()).filter(name -> !name.isEmpty())
                : Optional.empty();
    }

    public void use(@Nullable String name) throws IOException {
        if (name == null) {
            Files.deleteIfExists(directory.resolve(CURRENT));
        } else {
            write(directory.resolve(CURRENT), name + "\n");
        }
    }

    private void write(Path file, String text) throws IOException {
        Files.createDirectories(
                directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path temporary =
                Files.createTempFile(
                        directory,
                        ".",
                        ".tmp",
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rw-------")));
        try {
            Files.writeString(temporary, text);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
