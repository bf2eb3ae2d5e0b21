package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.Resources.TopicFailure;
import io.taffrail.gateway.admin.Resources.TopicFailures;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Changes the settings of several topics in one request. */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/topics", produces = "application/json")
@Tag(name = "topic settings (v3)")
public final class ManyTopicConfigsController {

    private final Cluster cluster;

    public ManyTopicConfigsController(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Each topic's changes are atomic. Nothing is changed if a topic or setting does not exist. A
     * 207 response lists the topics whose values were rejected.
     */
    @PostMapping("/-/configs:alter")
    ResponseEntity<?> alter(
            @PathVariable("cluster") String clusterId,
            @RequestBody Requests.TopicsAlterations body) {
        Map<String, List<ConfigChange>> changes = changes(clusterId, body);
        PlanRequest request = PlanRequest.ofThread();
        if (!request.isDryRun()) {
            request.confirm(() -> plan(changes));
        }
        boolean validateOnly = request.isDryRun() || Boolean.TRUE.equals(body.validateOnly());
        Map<String, CompletableFuture<CallResult<Done>>> responses = new LinkedHashMap<>();
        changes.forEach((topic, ofTopic) ->
                responses.put(
                        topic,
                        cluster.admin()
                                .alterConfigs(ConfigResource.topic(topic), ofTopic, validateOnly)));
        List<TopicFailure> failures = new ArrayList<>();
        responses.forEach((topic, response) -> {
            if (response.join() instanceof CallResult.Failure<Done> rejected) {
                Problem problem = Cluster.problem(rejected.rejected());
                failures.add(new TopicFailure(topic, problem.errorCode(), problem.detail()));
                changes.remove(topic);
            }
        });
        if (!validateOnly) {
            cluster.awaitSettings(image ->
                    changes.entrySet().stream()
                            .allMatch(each ->
                                    ConfigChanges.areApplied(
                                            image.configs(ConfigResource.topic(each.getKey())),
                                            each.getValue())));
        }
        if (request.isDryRun() && failures.isEmpty()) {
            request.confirm(() -> plan(changes));
        }
        return failures.isEmpty()
                ? ResponseEntity.noContent().build()
                : ResponseEntity.status(207).body(new TopicFailures(failures));
    }

    private Plan plan(Map<String, List<ConfigChange>> changes) {
        Map<ConfigResource, List<ConfigChange>> byResource = new LinkedHashMap<>();
        changes.forEach((topic, ofTopic) -> {
            cluster.requireSettings(topic);
            byResource.put(ConfigResource.topic(topic), ofTopic);
        });
        return new ConfigPlans(cluster).plan(byResource);
    }

    private Map<String, List<ConfigChange>> changes(
            String clusterId, Requests.TopicsAlterations body) {
        cluster.image(clusterId);
        List<Requests.TopicAlterations> data = body.data();
        if (data == null) {
            throw Cluster.invalid(
                    "The field data is required. It lists the topics and their changes.");
        }
        Map<String, List<ConfigChange>> changes = new LinkedHashMap<>();
        for (Requests.TopicAlterations each : data) {
            String topic = each.topicName();
            if (topic == null) {
                throw Cluster.invalid("Each entry in data requires a topic_name.");
            }
            cluster.topic(clusterId, topic);
            List<ConfigChange> ofTopic =
                    ConfigChanges.of(each.configs(), "configs of topic " + topic);
            ConfigChanges.requireKnown(ofTopic, TopicConfigs.all(), TopicConfigs::rejection);
            cluster.requireLasting(ConfigResource.topic(topic), ofTopic);
            changes.computeIfAbsent(topic, _ -> new ArrayList<>()).addAll(ofTopic);
        }
        return changes;
    }
}
