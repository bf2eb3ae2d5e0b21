package io.taffrail.gateway.app.signin;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.Credential;
import io.taffrail.gateway.access.TokenScope;
import io.taffrail.gateway.admin.StrictRequest;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Issues browser tokens, with which web pages read and write their own records. */
@RestController
@Tag(name = "tokens for pages")
public final class TokensController {

    private static final long SECONDS_DEFAULT = 900;
    private static final long SECONDS_MAX = Duration.ofDays(1).toSeconds();
    private static final Set<Operation> POSSIBLE = Set.of(Operation.READ, Operation.WRITE);

    private final HttpAuthentication authentication;
    private final Clock clock;

    public TokensController(HttpAuthentication authentication, Clock clock) {
        this.authentication = authentication;
        this.clock = clock;
    }

    /**
     * The scope of the requested token.
     *
     * @param operations READ, WRITE or both; READ by default
     * @param key the record key, or use {@code keyPrefix} for a key prefix; all keys if both are
     *     absent
     * @param recordsPerS how many records may be written per second
     * @param expiresIn the lifetime in seconds, up to a day; 900 by default
     * @param group the consumer group that the token may join
     * @param webhook the webhook in which the token may manage the target of its key
     */
    public record TokenRequest(
            @Nullable String topic,
            @Nullable Set<Operation> operations,
            @Nullable String key,
            @JsonProperty("key_prefix") @Nullable String keyPrefix,
            @JsonProperty("records_per_s") @Nullable Integer recordsPerS,
            @JsonProperty("expires_in") @Nullable Long expiresIn,
            @Nullable String group,
            @Nullable String webhook)
            implements StrictRequest {}

    /** The token and its expiry time. */
    public record TokenResponse(String token, @JsonProperty("expires_at") String expiresAt) {}

    /** Issues a browser token. It never allows more than its creator's current permissions. */
    @PostMapping(path = "/tokens", produces = "application/json")
    ResponseEntity<TokenResponse> make(@RequestBody TokenRequest request) {
        CallerAccess creator = HttpCall.callerOfThread();
        if (!authentication.isEnabled()) {
            throw new ProblemException(
                    Problem.badRequest(
                            "authentication is not enabled on this gateway, so a token would protect nothing: set"
                                    + " authorizer.class.name"));
        }
        TokenScope scope = scope(request);
        for (Operation operation : scope.operations()) {
            Rejection rejection = creator.rejection(operation, ResourceKind.TOPIC, scope.topic());
            if (rejection != null) {
                throw new ProblemException(Problem.of(rejection));
            }
        }
        if (scope.group() instanceof String group) {
            orProblem(creator.rejection(Operation.READ, ResourceKind.GROUP, group));
        }
        if (scope.webhook() instanceof String webhook) {
            String group = new Webhook.Id(scope.topic(), webhook).group();
            orProblem(creator.rejection(Operation.READ, ResourceKind.GROUP, group));
        }
        long seconds = request.expiresIn() == null ? SECONDS_DEFAULT : request.expiresIn();
        if (seconds < 1 || seconds > SECONDS_MAX) {
            throw invalid("expires_in " + seconds + " is outside the range 1 to " + SECONDS_MAX);
        }
        Instant now = Instant.ofEpochMilli(clock.nowMs());
        Credential parent = creator.credential();
        Instant until =
                Instant.ofEpochMilli(
                        Math.min(now.toEpochMilli() + 1_000 * seconds, parent.expiresMs()));
        if (!until.isAfter(now)) {
            throw new ProblemException(
                    Problem.unauthorized("the credential has expired: authenticate again"));
        }
        String token =
                authentication
                        .browserTokens()
                        .create(
                                creator.caller().principal().name(),
                                parent.origin(),
                                scope,
                                now,
                                until);
        return ResponseEntity.status(HttpStatus.CREATED)
                .cacheControl(CacheControl.noStore())
                .body(new TokenResponse(token, until.toString()));
    }

    private static TokenScope scope(TokenRequest request) {
        String topic = request.topic();
        if (topic == null || topic.isEmpty()) {
            throw invalid("topic is missing: a token is valid for one topic");
        }
        Set<Operation> operations =
                request.operations() == null ? Set.of(Operation.READ) : request.operations();
        if (operations.isEmpty() || !POSSIBLE.containsAll(operations)) {
            throw invalid("invalid operations " + operations + ": use READ, WRITE or both");
        }
        if (request.key() != null && request.keyPrefix() != null) {
            throw invalid("key and key_prefix are mutually exclusive: specify only one");
        }
        if ("".equals(request.keyPrefix())) {
            throw invalid(
                    "key_prefix is empty, which would match every key: omit it to allow all keys");
        }
        if (request.group() instanceof String group
                && (group.isEmpty() || !operations.contains(Operation.READ))) {
            throw invalid("group needs a name and the operation READ: add them, or omit it");
        }
        if (request.webhook() instanceof String webhook
                && (webhook.isEmpty()
                        || !operations.contains(Operation.READ)
                        || (request.key() == null && request.keyPrefix() == null))) {
            throw invalid(
                    "webhook needs a name, a key and the operation READ: add them, or omit it");
        }
        int rate = request.recordsPerS() == null ? 0 : request.recordsPerS();
        if (rate < 0) {
            throw invalid("records_per_s " + rate + " is negative");
        }
        return new TokenScope(
                UUID.randomUUID().toString(),
                topic,
                operations,
                request.key() == null ? request.keyPrefix() : request.key(),
                request.keyPrefix() != null,
                rate,
                request.group(),
                request.webhook());
    }

    private static ProblemException invalid(String detail) {
        return new ProblemException(Problem.badRequest(detail));
    }
}
