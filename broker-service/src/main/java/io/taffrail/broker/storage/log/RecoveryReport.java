package io.taffrail.broker.storage.log;

import java.nio.file.Path;

/**
 * The result of recovering a log, for the startup message.
 *
 * @param bytesChecked log bytes whose checksums were verified
 * @param bytesTruncated bytes truncated from the end because they were torn or incomplete
 * @param truncatedAtOffset the offset of that truncation, or -1
 * @param indexesRebuilt index files that were missing or invalid
 * @param missingOffsets records that are durable according to a checkpoint but are missing; a
 *     nonzero value means that the disk lost synced data
 * @param lacksStart whether the log starts later than its leader epochs indicate
 */
public record RecoveryReport(
        Path directory,
        boolean wasClean,
        long endOffset,
        long bytesChecked,
        long bytesTruncated,
        long truncatedAtOffset,
        int indexesRebuilt,
        long missingOffsets,
        boolean lacksStart) {

    /** Whether there is nothing worth logging. */
    public boolean isUneventful() {
        return bytesTruncated == 0 && indexesRebuilt == 0 && missingOffsets == 0;
    }

    /** A human-readable summary. */
    public String describe() {
        var text =
                new StringBuilder(directory.toString())
                        .append(": ends at offset ")
                        .append(endOffset)
                        .append(wasClean ? ", closed cleanly" : ", not closed cleanly, checked ");
        if (!wasClean) {
            text.append(bytesChecked).append(" bytes");
        }
        if (bytesTruncated > 0) {
            text.append(", truncated ").append(bytesTruncated).append(" torn bytes at offset ");
            text.append(truncatedAtOffset);
        }
        if (indexesRebuilt > 0) {
            text.append(", rebuilt ").append(indexesRebuilt).append(" indexes");
        }
        if (missingOffsets > 0) {
            text.append(", MISSES ").append(missingOffsets);
            text.append(" offsets that were durable: the disk lost them");
        }
        return text.toString();
    }
}
