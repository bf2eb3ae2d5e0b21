package io.taffrail.gateway.cloudevents;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The attributes of one event, each validated when it is read (CloudEvents 1.0.2, section 3). An
 * invalid event is rejected here, because its readers cannot reject it once it is stored.
 */
final class Attributes {

    static final String DATA_CONTENT_TYPE = "datacontenttype";

    private static final int COUNT_MAX = 1_000;

    private static final String[] REQUIRED = {"specversion", "id", "source", "type"};

    /** A type and a subtype made of RFC 2045 tokens, with any parameters. */
    private static final Pattern MEDIA_TYPE =
            Pattern.compile("[\\w!#$&^.+*'`|~%-]+/[\\w!#$&^.+*'`|~%-]+\\s*(;.*)?");

    private final Map<String, String> values = new LinkedHashMap<>();

    /** Whether a name is made of the letters and digits that section 3.1 allows. */
    static boolean isName(String name) {
        boolean isName = !name.isEmpty();
        for (int i = 0; i < name.length() && isName; i++) {
            char c = name.charAt(i);
            isName = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
        }
        return isName;
    }

    void put(String name, String value) throws BadEvent {
        if (!isName(name) || name.equals("data")) {
            throw new BadEvent(
                    "\"" + name + "\" is not a valid attribute name: use only a to z and 0 to 9");
        }
        if (values.containsKey(name)) {
            throw new BadEvent(name + " is specified twice: remove the duplicate");
        }
        if (values.size() == COUNT_MAX) {
            throw new BadEvent(
                    "the event has more than %d attributes, which is the limit: move fields into data"
                            .formatted(COUNT_MAX));
        }
        check(name, value);
        values.put(name, value);
    }

    /** Checks the required attributes, and returns all attributes in their original order. */
    Map<String, String> complete() throws BadEvent {
        for (String name : REQUIRED) {
            if (!values.containsKey(name)) {
                throw new BadEvent(
                        name + " is missing: an event requires specversion, id, source and type");
            }
        }
        return Collections.unmodifiableMap(values);
    }

    private static void check(String name, String value) throws BadEvent {
        requireText(name, value);
        switch (name) {
            case "specversion" -> {
                if (!value.equals("1.0")) {
                    throw new BadEvent("specversion is " + value + ": only 1.0 is supported");
                }
            }
            case "id", "type", "subject" -> requireNonEmpty(name, value);
            case "source" -> {
                requireNonEmpty(name, value);
                uri(name, value);
            }
            case "dataschema" -> {
                requireNonEmpty(name, value);
                if (!uri(name, value).isAbsolute()) {
                    throw new BadEvent(
                            "dataschema " + value + " has no scheme: use an absolute URI");
                }
            }
            case "time" -> requireTime(value);
            case DATA_CONTENT_TYPE -> {
                if (!MEDIA_TYPE.matcher(value).matches()) {
                    throw new BadEvent(
                            "datacontenttype "
                                    + value
                                    + " is not a media type: use one such as application/json");
                }
            }
            default -> {
                // The specification does not define extensions, so any value is valid.
            }
        }
    }

    private static void requireNonEmpty(String name, String value) throws BadEvent {
        if (value.isEmpty()) {
            throw new BadEvent(name + " is empty: specify a value");
        }
    }

    private static void requireText(String name, String value) throws BadEvent {
        for (int i = 0; i < value.length(); i++) {
            if (Character.isISOControl(value.charAt(i))) {
                throw new BadEvent(
                        "%s has the control character U+%04X at position %d: remove it"
                                .formatted(name, (int) value.charAt(i), i));
            }
        }
    }

    private static URI uri(String name, String value) throws BadEvent {
        try {
            return new URI(value);
        } catch (URISyntaxException e) {
            throw new BadEvent(
                    name
                            + " "
                            + value
                            + " is not a URI reference: "
                            + e.getReason()
                            + "; percent-encode it");
        }
    }

    private static void requireTime(String value) throws BadEvent {
        try {
            OffsetDateTime.parse(value);
        } catch (DateTimeParseException e) {
            throw new BadEvent(
                    "time "
                            + value
                            + " is not an RFC 3339 timestamp: use one such as 2026-11-20T10:00:00Z");
        }
    }
}
