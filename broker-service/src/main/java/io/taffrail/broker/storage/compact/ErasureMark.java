package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code erased} of a log. It is in the log's own directory, so that a stray log or a copy
 * of the directory shows what it has missed. An outdated one only causes another search.
 *
 * @param sequence the log has applied its topic's erasures up to this one
 * @param hasGaps whether a batch that readers can reach may have lost records
 */
public record ErasureMark(long sequence, boolean hasGaps) {

    public static final ErasureMark NONE = new ErasureMark(0, false);

    private static final String FILE = "erased";
    private static final Pattern TEXT = Pattern.compile("0\n1\n(\\d{1,18}) ([01])\n");

    public static ErasureMark read(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!disk.exists(file)) {
            return NONE;
        }
        Matcher text =
                TEXT.matcher(new String(Checkpoint.readAll(disk, file), StandardCharsets.UTF_8));
        return text.matches()
                ? new ErasureMark(Long.parseLong(text.group(1)), text.group(2).equals("1"))
                : new ErasureMark(0, true);
    }

    void write(Disk disk, Path directory) throws IOException {
        // The replacements that it vouches for must be durable first.
        disk.syncDirectory(directory);
        Checkpoint.write(
                disk, directory.resolve(FILE), List.of(sequence + (hasGaps ? " 1" : " 0")));
    }
}
