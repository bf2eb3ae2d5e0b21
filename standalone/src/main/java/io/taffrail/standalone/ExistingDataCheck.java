package io.taffrail.standalone;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/**
 * Checks the contents of a data directory before startup. Other files are allowed, such as a
 * script's log. The logs of a Kafka broker are not, because they would appear to have been adopted.
 */
final class ExistingDataCheck {

    private static final String BROKER = "broker";
    private static final String LOCK = ".lock";

    /** The file that Kafka has in each of its log directories. */
    private static final String KAFKA_META_FILE = "meta.properties";

    /** Taffrail's log directories have that file too, but Kafka writes the id in Base64. */
    private static final Pattern OUR_ID = Pattern.compile("(?m)^directory\\.id=[0-9a-f-]{36}$");

    private ExistingDataCheck() {}

    /**
     * @throws IllegalArgumentException if the directory is in use, or belongs to a Kafka broker
     */
    static void require(Path directory, String remedy) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try {
            if (isInUse(directory.resolve(BROKER).resolve(LOCK))) {
                throw new IllegalArgumentException(
                        "another node is using the data in %s: stop that node, or %s"
                                .formatted(directory, remedy));
            }
            boolean isOurs = Files.isDirectory(directory.resolve(BROKER));
            if (!isOurs && isWrittenByKafka(directory.resolve(KAFKA_META_FILE))) {
                throw new IllegalArgumentException(
                        "%s contains the logs of a Kafka broker, which only that broker can read: %s"
                                .formatted(directory, remedy));
            }
        } catch (IOException e) {
            // The next check tests whether the directory is writable, and has a better error
            // message.
        }
    }

    private static boolean isWrittenByKafka(Path identity) throws IOException {
        return Files.exists(identity)
                && !OUR_ID.matcher(Files.readString(identity, StandardCharsets.ISO_8859_1)).find();
    }

    private static boolean isInUse(Path lock) throws IOException {
        if (!Files.exists(lock)) {
            return false;
        }
        try (var channel = FileChannel.open(lock, StandardOpenOption.WRITE);
                var held = channel.tryLock()) {
            return held == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }
}
