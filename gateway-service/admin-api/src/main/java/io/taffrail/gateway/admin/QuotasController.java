package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.AccessResources.Quota;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.plan.Plan;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Quotas for users, client ids and IP addresses, which apply to all APIs. */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}", produces = "application/json")
@Tag(name = "quotas (v3)")
public final class QuotasController {

    /** The name that {@code kafka-configs} uses for the default entity. */
    private static final String DEFAULT = "<default>";

    private final Cluster cluster;

    public QuotasController(Cluster cluster) {
        this.cluster = cluster;
    }

    @GetMapping("/quotas")
    Listing<Quota> list(HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        cluster.image(clusterId);
        return new Listing<>(
                "KafkaQuotaList",
                Addresses.of(request, clusterId).list("quotas"),
                new TreeMap<>(cluster.await(cluster.accessAdmin().quotas()))
                        .entrySet().stream()
                                .map(quota -> resource(clusterId, quota.getKey(), quota.getValue()))
                                .toList());
    }

    /** Lists the quotas that name the caller. */
    @GetMapping("/account/quotas")
    Listing<Quota> listOwn(HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        String user = cluster.caller().caller().principal().name();
        return new Listing<>(
                "KafkaQuotaList",
                Addresses.of(request, clusterId).list("account/quotas"),
                cluster.image(clusterId).access().quotas().entrySet().stream()
                        .filter(quota -> user.equals(quota.getKey().user()))
                        .map(quota -> resource(clusterId, quota.getKey(), quota.getValue()))
                        .toList());
    }

    private static Quota resource(
            String clusterId, QuotaEntity entity, Map<String, Double> values) {
        return new Quota(
                "KafkaQuota",
                clusterId,
                externalName(entity.user()),
                externalName(entity.clientId()),
                externalName(entity.ip()),
                values);
    }

    private static @Nullable String externalName(@Nullable String name) {
        return QuotaEntity.DEFAULT.equals(name) ? DEFAULT : name;
    }

    /** Sets the given quotas and keeps the others. A null value removes a quota. */
    @PostMapping("/quotas:alter")
    ResponseEntity<Void> alter(
            @PathVariable("cluster") String clusterId, @RequestBody Requests.QuotaChange body) {
        cluster.image(clusterId);
        var entity =
                new QuotaEntity(
                        internalName(body.user()),
                        internalName(body.clientId()),
                        internalName(body.ip()));
        Map<String, @Nullable Double> values = body.quotas();
        boolean isEntityMissing = entity.equals(new QuotaEntity(null, null, null));
        if (values == null || values.isEmpty() || isEntityMissing) {
            throw Cluster.invalid(
                    "Specify the entity with user, client_id or ip, and at least one"
                            + " value in quotas.");
        }
        PlanRequest.ofThread()
                .confirm(
                        () -> plan(entity, values),
                        () ->
                                cluster.execute(
                                        cluster.accessAdmin().setQuotas(entity, values, true)));
        cluster.execute(
                cluster.accessAdmin().setQuotas(entity, values),
                image -> areApplied(image, entity, values));
        return ResponseEntity.noContent().build();
    }

    private Plan plan(QuotaEntity entity, Map<String, @Nullable Double> values) {
        Map<String, Double> before = cluster.image().access().quotas().get(entity);
        return new Plan(
                "alter_quotas",
                values.keySet().stream()
                        .sorted()
                        .map(name ->
                                Plan.target(
                                        "user",
                                        externalName(entity.user()),
                                        "client_id",
                                        externalName(entity.clientId()),
                                        "ip",
                                        externalName(entity.ip()),
                                        "name",
                                        name,
                                        "before",
                                        before == null ? null : before.get(name),
                                        "after",
                                        values.get(name)))
                        .toList());
    }

    private static @Nullable String internalName(@Nullable String name) {
        return DEFAULT.equals(name) ? QuotaEntity.DEFAULT : name;
    }

    private static boolean areApplied(
            MetadataImage image, QuotaEntity entity, Map<String, @Nullable Double> values) {
        Map<String, Double> present = image.access().quotas().get(entity);
        return values.entrySet().stream()
                .allMatch(value ->
                        Objects.equals(
                                value.getValue(),
                                present == null ? null : present.get(value.getKey())));
    }
}
