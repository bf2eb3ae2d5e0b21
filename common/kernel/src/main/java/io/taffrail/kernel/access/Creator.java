package io.taffrail.kernel.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The user on whose behalf stored work runs.
 *
 * @param authorizedMs when the user configured the work
 */
public record Creator(Caller caller, long authorizedMs) {

    /** How a node treats clients without credentials, and the work that they have stored. */
    public enum Unauthenticated {
        /** While a cluster is being secured. */
        UNRESTRICTED,
        ANONYMOUS,
        REJECTED
    }

    /** Nodes store no work of their own, so such a principal is a client in transition mode. */
    private boolean isUnauthenticated() {
        return caller.isNode() || caller.principal().equals(Principal.ANONYMOUS);
    }

    /** The caller whose permissions apply to the work. */
    public Caller runsAs(Unauthenticated policy) {
        if (!isUnauthenticated()) {
            return caller;
        }
        return new Caller(
                policy == Unauthenticated.UNRESTRICTED ? Principal.UNSIGNED : Principal.ANONYMOUS,
                caller.host());
    }

    /**
     * Why the work must not run regardless of ACLs, or null. A password change does not stop it.
     */
    public @Nullable String rejection(Unauthenticated policy, AccessImage users) {
        if (isUnauthenticated() && policy == Unauthenticated.REJECTED) {
            return "it was configured without authentication, which is now required";
        }
        return Origin.external(authorizedMs, Set.of()).isValid(users, caller.principal().name())
                ? null
                : "the creator %s was deleted".formatted(caller.principal());
    }

    public String encode() {
        return Stream.concat(
                        Stream.of(
                                Long.toString(authorizedMs),
                                caller.principal().type(),
                                caller.principal().name(),
                                caller.host()),
                        caller.groups().stream().sorted())
                .map(field -> URLEncoder.encode(field, UTF_8))
                .collect(Collectors.joining(","));
    }

    /** The inverse of {@link #encode}. */
    public static Creator decode(String text) {
        List<String> fields =
                Stream.of(text.split(",", -1))
                        .map(field -> URLDecoder.decode(field, UTF_8))
                        .toList();
        return new Creator(
                new Caller(
                        new Principal(fields.get(1), fields.get(2)),
                        fields.get(3),
                        Set.copyOf(fields.subList(4, fields.size()))),
                Long.parseLong(fields.getFirst()));
    }
}
