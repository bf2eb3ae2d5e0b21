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
 * What lies in a data folder before the start. Other files may lie there, such as a log that a
 * script writes; but the logs of a Kafka broker would look as if they were taken over.
 */
final class UpData {

    private static final String BROKER = "broker";
    private static final String LOCK = ".lock";

    /** What Kafka has in each of its log directories. */
    private static final String OF_KAFKA = "meta.properties";

    /** Our own log directories have that file too, but Kafka writes the id in Base64. */
    private static final Pattern OUR_ID = Pattern.compile("(?m)^directory\\.id=[0-9a-f-]{36}$");

    private UpData() {}

    /**
     * @throws IllegalArgumentException when the folder is in use, or is not for this
     */
    static void require(Path folder, String remedy) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try {
            if (isInUse(folder.resolve(BROKER).resolve(LOCK))) {
                throw new IllegalArgumentException(
                        "another node is using the data in %s: stop that node, or %s"
                                .formatted(folder, remedy));
            }
            boolean isOurs = Files.isDirectory(folder.resolve(BROKER));
            if (!isOurs && isOfKafka(folder.resolve(OF_KAFKA))) {
                throw new IllegalArgumentException(
                        "%s contains the logs of a Kafka broker, which only that broker can read: %s"
                                .formatted(folder, remedy));
            }
        } catch (IOException e) {
            // Whether anything can be written there is asked next, with a better answer.
        }
    }

    private static boolean isOfKafka(Path identity) throws IOException {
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
