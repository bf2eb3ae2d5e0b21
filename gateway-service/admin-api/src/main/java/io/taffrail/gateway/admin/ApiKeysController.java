package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.access.Credential;
import io.taffrail.gateway.admin.AccessResources.ApiKey;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.CredentialPermissions;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.plan.Plan;
import io.taffrail.plan.Times;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * API keys, with which programs authenticate over HTTP in {@code X-API-Key} or as a bearer token.
 * Users can manage their own keys. Those of other users require the CREATE_TOKENS permission.
 */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/api-keys", produces = "application/json")
@Tag(name = "API keys (v3)")
public final class ApiKeysController {

    private static final long NEVER = io.taffrail.kernel.access.ApiKey.NEVER;

    private final Cluster cluster;

    public ApiKeysController(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Lists the keys that the caller may see, without their secrets. */
    @GetMapping
    Listing<ApiKey> list(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @Parameter(description = "Only the keys of this user.") @RequestParam(required = false)
                    @Nullable String user) {
        cluster.image(clusterId);
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                "KafkaApiKeyList",
                addresses.list("api-keys"),
                cluster.await(cluster.accessAdmin().keys(user)).stream()
                        .map(key -> resource(addresses, clusterId, key, null))
                        .toList());
    }

    /** Creates a key. Only this response contains its secret. */
    @PostMapping
    ResponseEntity<ApiKey> create(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestBody Requests.NewApiKey body) {
        cluster.image(clusterId);
        String user = body.userName() == null ? self() : body.userName();
        long expiresMs = expiry(body.expiresAt());
        String label = body.label() == null ? "" : body.label();
        KeyText created = cluster.await(create(user, expiresMs, label));
        cluster.awaitVisible(image -> image.access().apiKeys().containsKey(created.id()));
        var stored = cluster.image().access().apiKeys().get(created.id());
        if (stored == null) {
            throw Cluster.notFound(
                    404, "API key " + created.id() + " was revoked right after its creation.");
        }
        ApiKey key = resource(Addresses.of(request, clusterId), clusterId, stored, created.text());
        return ResponseEntity.created(URI.create(key.metadata().self()))
                .cacheControl(CacheControl.noStore())
                .body(key);
    }

    /** A user's own key is derived from the credential of the request; another user's is not. */
    private CompletableFuture<CallResult<KeyText>> create(
            String user, long expiresMs, String label) {
        Caller caller = cluster.caller().caller();
        Credential parent = cluster.caller().credential();
        Origin origin = parent.origin();
        long endMs = Math.min(expiresMs, parent.expiresMs());
        if (!caller.principal().equals(Principal.user(user))
                || caller.principal().equals(Principal.ANONYMOUS)) {
            cluster.require(
                    Operation.CREATE_TOKENS, ResourceKind.USER, Principal.user(user).toString());
            AccountChecks.requirePermitted(
                    CredentialPermissions.keyRejection(cluster.caller().now(), user));
            origin = Origin.NONE;
            endMs = expiresMs;
        } else if (origin.kind() == Origin.Kind.PASSWORD) {
            // A password login derives the key from the password, not from the session.
            origin = origin.withSession("");
            endMs = expiresMs;
        }
        return cluster.accounts().as(caller).createKey(user, endMs, label, origin);
    }

    private String self() {
        Principal caller = cluster.caller().caller().principal();
        if (caller.equals(Principal.ANONYMOUS)) {
            throw Cluster.invalid(
                    "The field user_name is required for an unauthenticated request. It names"
                            + " the key's owner.");
        }
        return caller.name();
    }

    private static long expiry(@Nullable String time) {
        return time == null ? NEVER : Times.instantMs(time);
    }

    /** Revokes a key. Connections that were opened with it are closed within two seconds. */
    @DeleteMapping("/{id}")
    ResponseEntity<Void> delete(
            @PathVariable("cluster") String clusterId, @PathVariable("id") String id) {
        cluster.image(clusterId);
        PlanRequest.ofThread().confirm(() -> revocation(id));
        cluster.execute(
                cluster.accessAdmin().deleteKey(id),
                image -> !image.access().apiKeys().containsKey(id));
        return ResponseEntity.noContent().build();
    }

    private Plan revocation(String id) {
        var key = cluster.image().access().apiKeys().get(id);
        if (key == null) {
            throw Cluster.notFound(404, "API key " + id + " does not exist.");
        }
        // A caller is shown exactly the keys that it may revoke.
        if (cluster.await(cluster.accessAdmin().keys(key.user())).isEmpty()) {
            throw Cluster.rejected(
                    ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
                    "Not authorized: revoking another user's API key requires the CREATE_TOKENS permission for that user.");
        }
        return Plan.of("revoke_api_key", "id", id, "user_name", key.user());
    }

    private static ApiKey resource(
            Addresses addresses,
            String clusterId,
            io.taffrail.kernel.access.ApiKey key,
            @Nullable String text) {
        return new ApiKey(
                "KafkaApiKey",
                addresses.apiKey(key.id()),
                clusterId,
                key.id(),
                key.user(),
                text,
                key.expiresMs() == NEVER ? null : Instant.ofEpochMilli(key.expiresMs()).toString(),
                key.label(),
                Instant.ofEpochMilli(key.createdMs()).toString(),
                key.lastUsedMs() == 0 ? null : Instant.ofEpochMilli(key.lastUsedMs()).toString(),
                switch (key.origin().kind()) {
                    case NONE -> null;
                    case PASSWORD -> "password";
                    case API_KEY -> "api_key:" + key.origin().reference();
                    case EXTERNAL -> "external";
                });
    }
}
