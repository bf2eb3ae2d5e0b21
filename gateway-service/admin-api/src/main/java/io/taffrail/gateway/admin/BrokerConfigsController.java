package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.Resources.BrokerConfig;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.clusterclient.BrokerSetting;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.ConfigSource;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Per-broker settings. Each broker is queried directly, because the metadata does not include its
 * properties file.
 */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/brokers", produces = "application/json")
@Tag(name = "broker settings (v3)")
public final class BrokerConfigsController {

    private static final String LIST_KIND = "KafkaBrokerConfigList";

    private final Cluster cluster;

    public BrokerConfigsController(Cluster cluster) {
        this.cluster = cluster;
    }

    @GetMapping("/{broker}/configs")
    Listing<BrokerConfig> list(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("broker") int id) {
        cluster.brokerOrCoordinator(clusterId, id);
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                LIST_KIND,
                addresses.list("brokers", id, "configs"),
                resources(id, cluster.await(cluster.brokers().settings(id)), addresses).toList());
    }

    /** Lists the settings of every live broker. */
    @GetMapping("/-/configs")
    Listing<BrokerConfig> ofAllBrokers(
            HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        MetadataImage image = cluster.image(clusterId);
        var addresses = Addresses.of(request, clusterId);
        Map<Integer, CompletableFuture<CallResult<List<BrokerSetting>>>> pending =
                new LinkedHashMap<>();
        for (NodeImage broker : image.brokers()) {
            pending.put(broker.id(), cluster.brokers().settings(broker.id()));
        }
        return new Listing<>(
                LIST_KIND,
                addresses.list("brokers", "-", "configs"),
                pending.entrySet().stream()
                        .flatMap(each ->
                                resources(each.getKey(), cluster.await(each.getValue()), addresses))
                        .toList());
    }

    @GetMapping("/{broker}/configs/{name}")
    BrokerConfig get(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("broker") int id,
            @PathVariable("name") String name) {
        cluster.brokerOrCoordinator(clusterId, id);
        List<BrokerSetting> settings = cluster.await(cluster.brokers().settings(id));
        return resources(id, settings, Addresses.of(request, clusterId))
                .filter(setting -> setting.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        Cluster.notFound(404, "Broker " + id + " has no setting " + name + "."));
    }

    @PutMapping("/{broker}/configs/{name}")
    ResponseEntity<Void> set(
            @PathVariable("cluster") String clusterId,
            @PathVariable("broker") int id,
            @PathVariable("name") String name,
            @RequestBody Requests.Value value) {
        return alter(clusterId, id, List.of(ConfigChanges.set(name, value)), false);
    }

    /** Reverts to the cluster-wide value, the broker's properties file or the default. */
    @DeleteMapping("/{broker}/configs/{name}")
    ResponseEntity<Void> reset(
            @PathVariable("cluster") String clusterId,
            @PathVariable("broker") int id,
            @PathVariable("name") String name) {
        return alter(clusterId, id, List.of(new ConfigChange(name, null)), false);
    }

    @PostMapping("/{broker}/configs:alter")
    ResponseEntity<Void> alter(
            @PathVariable("cluster") String clusterId,
            @PathVariable("broker") int id,
            @RequestBody Requests.Alterations alterations) {
        return alter(clusterId, id, ConfigChanges.of(alterations), alterations.validatesOnly());
    }

    private ResponseEntity<Void> alter(
            String clusterId, int id, List<ConfigChange> changes, boolean validateOnly) {
        cluster.brokerOrCoordinator(clusterId, id);
        ConfigChanges.requireKnown(
                changes, BrokerConfigs.all(), BrokerConfigs::dynamicChangeRejection);
        cluster.alter(ConfigResource.broker(id), changes, validateOnly);
        return ResponseEntity.noContent().build();
    }

    private Stream<BrokerConfig> resources(
            int id, List<BrokerSetting> settings, Addresses addresses) {
        MetadataImage image = cluster.image();
        return settings.stream()
                .map(setting -> setting.asOf(image, id))
                .sorted(Comparator.comparing(BrokerSetting::name))
                .map(setting -> resource(image.clusterId(), id, setting, addresses));
    }

    private static BrokerConfig resource(
            String clusterId, int id, BrokerSetting setting, Addresses addresses) {
        ConfigKey known = BrokerConfigs.all().find(setting.name());
        return new BrokerConfig(
                "KafkaBrokerConfig",
                addresses.brokerConfig(id, setting.name()),
                clusterId,
                id,
                setting.name(),
                setting.value(),
                setting.source() == ConfigSource.DEFAULT,
                setting.isReadOnly(),
                setting.isSensitive(),
                ConfigChanges.source(setting.source()),
                ConfigChanges.synonyms(setting.candidates()),
                known == null ? null : known.type().name(),
                known == null ? null : known.documentation(),
                known == null ? null : known.use().hasEffect());
    }
}
