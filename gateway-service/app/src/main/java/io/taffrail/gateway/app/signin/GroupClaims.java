package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.clusterclient.Accounts;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.access.AccessChange.StoreGroupList;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.GroupList;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.access.TokenGroups;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.springframework.security.authentication.CredentialsExpiredException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a user's groups into a gateway's token, and reads them back. Browsers and nginx limit a
 * cookie to 4 KB, which is too little even for hashes of 1,000 groups, so the metadata stores long
 * lists.
 */
final class GroupClaims {

    private static final String NAMES = "groups";
    private static final String LIST = "group_list";
    private static final int INLINE_BYTES_MAX = 1_536;

    /** A list outlives its token by this long, so that the next tokens need no write. */
    private static final long MARGIN_MS = Duration.ofHours(1).toMillis();

    /** For this long, a missing list is assumed not to have reached this gateway yet. */
    private static final long PROPAGATION_MS = Duration.ofMinutes(1).toMillis();

    private final Accounts accounts;
    private final Clock clock;

    GroupClaims(Accounts accounts, Clock clock) {
        this.accounts = accounts;
        this.clock = clock;
    }

    /**
     * @param claims must have the expiry time
     */
    void write(Set<String> groups, JwtClaimsSet.Builder claims) {
        if (groups.isEmpty()) {
            return;
        }
        if (JsonMapper.shared().writeValueAsBytes(groups).length <= INLINE_BYTES_MAX) {
            claims.claim(NAMES, List.copyOf(groups));
        } else {
            claims.claim(
                    LIST,
                    store(
                            groups,
                            Objects.requireNonNull(claims.build().getExpiresAt()).toEpochMilli()));
        }
    }

    private String store(Set<String> groups, long untilMs) {
        var list = new GroupList(groups, untilMs + MARGIN_MS);
        String id = list.id();
        GroupList known = accounts.users().groupLists().get(id);
        if ((known == null || known.expiresMs() < untilMs)
                && accounts.change(Caller.anonymous(""), new StoreGroupList(list)).join()
                        instanceof CallResult.Failure<Done>(Rejection why)) {
            throw new ProblemException(
                    new AuthenticationUnavailableException(
                                    "the user's groups cannot be stored (" + why.message() + ")")
                            .problem());
        }
        return id;
    }

    /**
     * @throws CredentialsExpiredException if some groups are unknown, because their denials would
     *     not apply
     */
    Set<String> read(Jwt token, Origin.Kind kind) {
        String id = token.getClaimAsString(LIST);
        if (id != null) {
            return stored(id, Objects.requireNonNull(token.getIssuedAt()).toEpochMilli());
        }
        List<String> names = token.getClaimAsStringList(NAMES);
        if (names == null) {
            return Set.of();
        }
        // Clients can still hold tokens whose list was shortened. One from an API key is accepted,
        // because a new one would have the same groups.
        if (kind == Origin.Kind.EXTERNAL && !names.contains(TokenGroups.COMPLETE)) {
            throw new CredentialsExpiredException(
                    "the token was issued before an upgrade, and may lack some of the user's groups: request a new one");
        }
        return Set.copyOf(names);
    }

    private Set<String> stored(String id, long issuedMs) {
        if (clock.nowMs() - issuedMs < PROPAGATION_MS
                && !accounts.await(users -> users.groupLists().containsKey(id))) {
            throw new AuthenticationUnavailableException(
                    "this node has not loaded the user's groups yet");
        }
        GroupList list = accounts.users().groupLists().get(id);
        if (list == null) {
            throw new CredentialsExpiredException(
                    "the token's groups are no longer stored: request a new one");
        }
        return list.names();
    }
}
