package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.admin.Resources.TopicConfig;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.ConfigValue;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.TopicImage;
import jakarta.servlet.http.HttpServletRequest;
import java.util.AbstractList;
import java.util.List;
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

/** Topic settings, with the source of each value. */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/topics", produces = "application/json")
@Tag(name = "topic settings (v3)")
public final class TopicConfigsController {

    private static final String LIST_KIND = "KafkaTopicConfigList";

    private final Cluster cluster;

    public TopicConfigsController(Cluster cluster) {
        this.cluster = cluster;
    }

    @GetMapping("/{topic}/configs")
    Listing<TopicConfig> list(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String topic) {
        cluster.topic(clusterId, topic);
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                LIST_KIND,
                addresses.list("topics", topic, "configs"),
                all(topic, clusterId, addresses).toList());
    }

    @GetMapping("/-/configs")
    Listing<TopicConfig> ofAllTopics(
            HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        var addresses = Addresses.of(request, clusterId);
        List<TopicImage> topics = List.copyOf(cluster.topicsWithSettings(clusterId));
        List<ConfigKey> keys = List.copyOf(TopicConfigs.all().keys());
        // Each setting is built while the response is written: together they can exceed the heap.
        List<TopicConfig> all =
                new AbstractList<>() {
                    @Override
                    public TopicConfig get(int index) {
                        String topic = topics.get(index / keys.size()).name();
                        ConfigValue value =
                                cluster.configs(topic)
                                        .topicValue(topic, keys.get(index % keys.size()));
                        return resource(value, topic, clusterId, addresses);
                    }

                    @Override
                    public int size() {
                        return topics.size() * keys.size();
                    }
                };
        return new Listing<>(LIST_KIND, addresses.list("topics", "-", "configs"), all);
    }

    @GetMapping("/{topic}/configs/{name}")
    TopicConfig get(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String topic,
            @PathVariable("name") String name) {
        cluster.topic(clusterId, topic);
        ConfigKey key = TopicConfigs.all().find(name);
        if (key == null) {
            throw Cluster.notFound(404, "Unknown topic setting " + name + ".");
        }
        return resource(
                cluster.configs(topic).topicValue(topic, key),
                topic,
                clusterId,
                Addresses.of(request, clusterId));
    }

    @PutMapping("/{topic}/configs/{name}")
    ResponseEntity<Void> set(
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String topic,
            @PathVariable("name") String name,
            @RequestBody Requests.Value value) {
        return alter(clusterId, topic, List.of(ConfigChanges.set(name, value)), false);
    }

    /** Reverts to the default. */
    @DeleteMapping("/{topic}/configs/{name}")
    ResponseEntity<Void> reset(
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String topic,
            @PathVariable("name") String name) {
        return alter(clusterId, topic, List.of(new ConfigChange(name, null)), false);
    }

    @PostMapping("/{topic}/configs:alter")
    ResponseEntity<Void> alter(
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String topic,
            @RequestBody Requests.Alterations alterations) {
        return alter(clusterId, topic, ConfigChanges.of(alterations), alterations.validatesOnly());
    }

    private ResponseEntity<Void> alter(
            String clusterId, String topic, List<ConfigChange> changes, boolean validateOnly) {
        cluster.topic(clusterId, topic);
        ConfigChanges.requireKnown(changes, TopicConfigs.all(), TopicConfigs::rejection);
        cluster.alter(ConfigResource.topic(topic), changes, validateOnly);
        return ResponseEntity.noContent().build();
    }

    private Stream<TopicConfig> all(String topic, String clusterId, Addresses addresses) {
        EffectiveConfigs configs = cluster.configs(topic);
        return TopicConfigs.all().keys().stream()
                .map(key -> resource(configs.topicValue(topic, key), topic, clusterId, addresses));
    }

    private static TopicConfig resource(
            ConfigValue value, String topic, String clusterId, Addresses addresses) {
        String name = value.key().name();
        return new TopicConfig(
                "KafkaTopicConfig",
                addresses.topicConfig(topic, name),
                clusterId,
                topic,
                name,
                value.value(),
                value.isDefault(),
                false,
                false,
                ConfigChanges.source(value.source()),
                ConfigChanges.synonyms(value));
    }
}
