package io.taffrail.gateway.filter;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the names of the HTTP headers that a user selects for a record. */
public final class HeaderNames {

    private static final int COUNT_MAX = 32;
    private static final Pattern TOKEN = Pattern.compile("[!#$%&'*+.^_`|~0-9a-z-]{1,128}");

    /** Every reader of the topic would get them. */
    private static final Set<String> CREDENTIALS =
            Set.of("authorization", "proxy-authorization", "cookie", "x-api-key");

    private HeaderNames() {}

    /**
     * The name in lower case.
     *
     * @param option names the value in an error message
     * @throws IllegalArgumentException if it is not a header name
     */
    public static String valid(String option, String name) {
        String lower = name.strip().toLowerCase(Locale.ROOT);
        if (!TOKEN.matcher(lower).matches()) {
            throw new IllegalArgumentException(
                    "%s has '%s', which is not a header name: use a name such as X-Request-Id"
                            .formatted(option, name));
        }
        return lower;
    }

    /** As {@link #valid}, for a header whose value is stored. */
    static String storable(String option, String name) {
        String lower = valid(option, name);
        if (CREDENTIALS.contains(lower)) {
            throw new IllegalArgumentException(
                    "%s has %s, which would store a credential in the topic: omit that header"
                            .formatted(option, name));
        }
        return lower;
    }

    /** As {@link #storable}, for names that are separated by commas. */
    public static List<String> list(String option, String names) {
        List<String> all =
                names.isBlank()
                        ? List.of()
                        : Stream.of(names.split(",", -1))
                                .map(name -> storable(option, name))
                                .distinct()
                                .toList();
        if (all.size() > COUNT_MAX) {
            throw new IllegalArgumentException(
                    "%s has %d headers: use at most %d".formatted(option, all.size(), COUNT_MAX));
        }
        return all;
    }
}
