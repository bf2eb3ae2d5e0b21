package io.taffrail.gateway.rest.v3;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.rest.v3.AccessResources.ApiKey;
import io.taffrail.gateway.rest.v3.Resources.Listing;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.plan.Plan;
import io.taffrail.plan.Times;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.time.Instant;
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
 * Keys by which programs sign in over HTTP, with {@code X-API-Key} or as a bearer's token. A user
 * can have own ones; for those of others the right CREATE_TOKENS is needed.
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

    /** The keys that the caller may know of, without their secrets. */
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
                cluster.answer(cluster.accessAdmin().keys(user)).stream()
                        .map(key ->
                                resource(
                                        addresses,
                                        clusterId,
                                        key.id(),
                                        key.user(),
                                        null,
                                        key.expiresMs()))
                        .toList());
    }

    /** Makes a key. This answer alone has it. */
    @PostMapping
    ResponseEntity<ApiKey> create(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestBody Requests.NewApiKey asked) {
        cluster.image(clusterId);
        String user = asked.userName() == null ? self() : asked.userName();
        long expiresMs = expiry(asked.expiresAt());
        KeyText made = cluster.answer(cluster.accessAdmin().createKey(user, expiresMs));
        cluster.awaitShown(image -> image.access().apiKeys().containsKey(made.id()));
        ApiKey key =
                resource(
                        Addresses.of(request, clusterId),
                        clusterId,
                        made.id(),
                        user,
                        made.text(),
                        expiresMs);
        return ResponseEntity.created(URI.create(key.metadata().self()))
                .cacheControl(CacheControl.noStore())
                .body(key);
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

    /** Withdraws a key. Whatever was opened with it ends within two seconds. */
    @DeleteMapping("/{id}")
    ResponseEntity<Void> delete(
            @PathVariable("cluster") String clusterId, @PathVariable("id") String id) {
        cluster.image(clusterId);
        PlanRequest.ofThread().confirm(() -> revocation(id));
        cluster.carryOut(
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
        if (cluster.answer(cluster.accessAdmin().keys(key.user())).isEmpty()) {
            throw Cluster.rejected(
                    Rejection.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
                    "Revoking another user's API key requires the CREATE_TOKENS permission for that user.");
        }
        return Plan.of("revoke_api_key", "id", id, "user_name", key.user());
    }

    private static ApiKey resource(
            Addresses addresses,
            String clusterId,
            String id,
            String user,
            @Nullable String text,
            long expiresMs) {
        return new ApiKey(
                "KafkaApiKey",
                addresses.apiKey(id),
                clusterId,
                id,
                user,
                text,
                expiresMs == NEVER ? null : Instant.ofEpochMilli(expiresMs).toString());
    }
}
