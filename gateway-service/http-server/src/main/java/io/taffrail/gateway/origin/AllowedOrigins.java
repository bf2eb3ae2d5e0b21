package io.taffrail.gateway.origin;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The other origins whose pages may use this node: {@code taffrail.gateway.allowed-origins}. */
public final class AllowedOrigins {

    public static final String SETTING = "taffrail.gateway.allowed-origins";

    private static final String ALL = "*";

    /** What browsers send for pages without an origin, such as files. */
    static final String NONE = "null";

    private final boolean areAll;
    private final boolean isNone;
    private final Set<WebOrigin> origins;

    private AllowedOrigins(boolean areAll, boolean isNone, Set<WebOrigin> origins) {
        this.areAll = areAll;
        this.isNone = isNone;
        this.origins = Set.copyOf(origins);
    }

    /**
     * @throws IllegalArgumentException naming an entry that is not a valid origin
     */
    public static AllowedOrigins of(List<String> setting) {
        Set<WebOrigin> origins = new HashSet<>();
        for (String text : setting) {
            String plain = text.strip();
            if (plain.equals(ALL) || plain.equals(NONE)) {
                continue;
            }
            boolean hasSlash = plain.endsWith("/");
            WebOrigin origin =
                    WebOrigin.parse(hasSlash ? plain.substring(0, plain.length() - 1) : plain);
            if (origin == null) {
                throw new IllegalArgumentException(
                        SETTING
                                + " "
                                + text
                                + " is not an origin: use scheme://host[:port] without a path, such as"
                                + " https://app.example.com, or * for all");
            }
            origins.add(origin);
        }
        return new AllowedOrigins(setting.contains(ALL), setting.contains(NONE), origins);
    }

    boolean areAll() {
        return areAll;
    }

    boolean has(String origin) {
        WebOrigin parsed = WebOrigin.parse(origin);
        return areAll
                || isNone && origin.equals(NONE)
                || parsed != null && origins.contains(parsed);
    }

    /** Whether pages of the host are allowed on any port. */
    boolean hasHost(@Nullable String host) {
        return areAll
                || origins.stream().anyMatch(origin -> origin.authority().host().equals(host));
    }
}
