package io.taffrail.controller.quorum;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The file {@code joining}, which stands beside a log that is not whole yet. A controller that
 * finds it at its start throws that log away and joins again: what it has of it may end anywhere,
 * and a vote by such a log can undo what was acknowledged.
 *
 * <p>Its content is one word: {@code member} when this controller had its place before and may take
 * it again by itself, {@code guest} when an operator has to give it one. The file is synced before
 * the first byte of the log and goes after the last one that was missing.
 *
 * <p>With {@code newcomer}, the controller has an id that never voted. It adds itself, and keeps
 * its log at a restart: no prefix of that log makes it a voter too early, and a quorum of two could
 * not admit it again.
 */
public final class JoinMarker {

    private static final String MEMBER = "member";
    private static final String GUEST = "guest";
    private static final String NEWCOMER = "newcomer";

    /** Where a damaged log is kept for inspection; Ratis ignores it. */
    static final String DAMAGED = "damaged";

    private final Path directory;
    private final Path file;

    JoinMarker(Path directory) {
        this.directory = directory;
        this.file = directory.resolve("joining");
    }

    boolean isThere() {
        return Files.exists(file);
    }

    boolean isOfMember() throws IOException {
        return isThere() && Files.readString(file).strip().equals(MEMBER);
    }

    boolean isOfNewcomer() throws IOException {
        return isThere() && Files.readString(file).strip().equals(NEWCOMER);
    }

    /** Prepares an empty metadata directory for a controller that adds itself to the quorum. */
    public static void writeForNewcomer(Path directory) throws IOException {
        new JoinMarker(Files.createDirectories(directory)).write(NEWCOMER);
    }

    void write(boolean isMember) throws IOException {
        write(isMember ? MEMBER : GUEST);
    }

    private void write(String word) throws IOException {
        try (var channel =
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.TRUNCATE_EXISTING)) {
            channel.write(ByteBuffer.wrap(word.getBytes(StandardCharsets.UTF_8)));
            channel.force(true);
        }
        syncDirectory();
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
        syncDirectory();
    }

    /** Whether there is a log, whole or not: Ratis keeps each in a directory of its own. */
    boolean hasLog() throws IOException {
        return !logs().isEmpty();
    }

    public static boolean hasLog(Path directory) throws IOException {
        return Files.isDirectory(directory) && new JoinMarker(directory).hasLog();
    }

    private List<Path> logs() throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(Files::isDirectory)
                    .filter(child -> !child.endsWith(DAMAGED))
                    .toList();
        }
    }

    /** Throws away the log that the marker stands beside; the marker stays. */
    void deleteLog() throws IOException {
        for (Path log : logs()) {
            deleteAll(log);
        }
        syncDirectory();
    }

    /** Keeps the log where Ratis does not open it, instead of the one that was put there before. */
    Path putLogAside() throws IOException {
        Path aside = directory.resolve(DAMAGED);
        if (Files.exists(aside)) {
            deleteAll(aside);
        }
        for (Path log : logs()) {
            Files.move(log, aside);
        }
        syncDirectory();
        return aside;
    }

    private static void deleteAll(Path top) throws IOException {
        try (Stream<Path> files = Files.walk(top)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(path -> {
                        try {
                            Files.delete(path);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void syncDirectory() throws IOException {
        try (var channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
