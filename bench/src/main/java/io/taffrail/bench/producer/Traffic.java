package io.taffrail.bench.producer;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A load, written as {@code SIZE[@RATE][xPRODUCERS][+keys][+lz4][+tail|+behind]}, such as {@code
 * 1000@30+tail}.
 *
 * @param megabytesPerSecond 0 for as fast as possible
 */
record Traffic(
        int recordBytes,
        int megabytesPerSecond,
        int producers,
        boolean hasKeys,
        boolean isCompressed,
        Reader reader) {
    private static final Pattern SYNTAX =
            Pattern.compile(
                    "([1-9]\\d{1,5})(?:@([1-9]\\d{0,3}))?(?:x([1-9]\\d{0,2}))?(\\+keys)?(\\+lz4)?(?:\\+(tail|behind))?");

    enum Reader {
        NONE,
        /** Reads the records as they arrive. */
        TAIL,
        /** Starts after a gigabyte has been written. */
        BEHIND
    }

    static Traffic parse(String text) {
        Matcher parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'%s' is not a load: use SIZE[@MEGABYTES_PER_SECOND][xPRODUCERS][+keys][+lz4][+tail|+behind], such as 1000@30+tail"
                            .formatted(text));
        }
        return new Traffic(
                Integer.parseInt(parts.group(1)),
                parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2)),
                parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3)),
                parts.group(4) != null,
                parts.group(5) != null,
                switch (String.valueOf(parts.group(6))) {
                    case "tail" -> Reader.TAIL;
                    case "behind" -> Reader.BEHIND;
                    default -> Reader.NONE;
                });
    }

    boolean isPaced() {
        return megabytesPerSecond > 0;
    }

    String label() {
        return "%,d B%s%s%s%s%s"
                .formatted(
                        recordBytes,
                        hasKeys ? " with keys" : "",
                        isCompressed ? " in lz4" : "",
                        producers > 1 ? " from " + producers + " producers" : "",
                        isPaced() ? " at " + megabytesPerSecond + " MB/s" : "",
                        switch (reader) {
                            case NONE -> "";
                            case TAIL -> " and a consumer";
                            case BEHIND -> " read 1 GB behind";
                        });
    }
}
