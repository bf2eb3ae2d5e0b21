package io.taffrail.sql;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** How a JSON string represents stored bytes. */
enum TextEncoding {
    UTF8,
    LATIN1,
    BASE64;

    /** The same bytes as the other encoding shows them. Invalid UTF-8 becomes U+FFFD. */
    String convert(String text, TextEncoding to) {
        byte[] bytes =
                switch (this) {
                    case UTF8 -> text.getBytes(StandardCharsets.UTF_8);
                    case LATIN1 -> text.getBytes(StandardCharsets.ISO_8859_1);
                    case BASE64 -> Base64.getDecoder().decode(text);
                };
        return switch (to) {
            case UTF8 -> new String(bytes, StandardCharsets.UTF_8);
            case LATIN1 -> new String(bytes, StandardCharsets.ISO_8859_1);
            case BASE64 -> Base64.getEncoder().encodeToString(bytes);
        };
    }
}
