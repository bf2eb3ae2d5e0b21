package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.erasure.ErasedKeys;
import io.taffrail.gateway.erasure.Eraser;
import io.taffrail.gateway.erasure.ScanToken;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.ErasableTopics;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.plan.Plan;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Erases keys from topics, and reports the progress (docs/guides/personal-data.md). */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/erasures")
@Tag(name = "records (v3)")
public final class ErasuresController {
    /** The keys are in the body, because URLs are logged. */
    record ErasureBody(
            @Nullable List<String> keys,
            @JsonProperty("key_format") @Nullable String keyFormat,
            @JsonProperty("topic_names") @Nullable List<String> topics,
            @JsonProperty("scan_token") @Nullable String scanToken)
            implements StrictRequest {
        @Override
        public String toString() {
            return "an erasure from " + topics;
        }
    }

    private final Cluster cluster;
    private final ClusterMetadata metadata;
    private final Eraser eraser;
    private final Clock clock;

    public ErasuresController(
            Cluster cluster, ClusterMetadata metadata, Eraser eraser, Clock clock) {
        this.cluster = cluster;
        this.metadata = metadata;
        this.eraser = eraser;
        this.clock = clock;
    }

    @io.swagger.v3.oas.annotations.Operation(summary = "Erase all records of some keys from topics")
    @ApiResponse(
            responseCode = "200",
            description = "The plan of a dry run, or events: progress, and then result or error.",
            content = {
                @Content(
                        mediaType = "application/json",
                        schema = @Schema(implementation = ErasurePlan.class)),
                @Content(mediaType = ScanResponse.EVENTS, schema = @Schema(type = "string"))
            })
    @ApiResponse(
            responseCode = "202",
            description = "The brokers have begun to erase the records.",
            content =
                    @Content(
                            mediaType = "application/json",
                            schema = @Schema(implementation = ErasureData.class)))
    @PostMapping(produces = {"application/json", ScanResponse.EVENTS})
    void startErasure(
            HttpServletRequest request,
            HttpServletResponse response,
            @PathVariable("cluster") String clusterId,
            @RequestBody ErasureBody body)
            throws IOException, InterruptedException {
        PlanRequest planRequest = PlanRequest.of(request);
        List<TopicImage> topics = topics(clusterId, body.topics());
        ErasedKeys keys = ErasedKeys.of(body.keys(), body.keyFormat());
        ScanToken token = ScanToken.parse(body.scanToken(), keys);
        var plan =
                new Plan(
                        "erase_keys",
                        topics.stream()
                                .map(each ->
                                        Plan.target(
                                                "topic_name", each.name(), "topic_id", each.id()))
                                .toList(),
                        keys.fingerprint());
        var _ = planRequest.verify(plan);
        var scan = new ScanResponse(new HttpCall(request, response), clock);
        try {
            if (planRequest.isDryRun()) {
                Eraser.Preview preview = eraser.preview(keys, topics, scan);
                scan.finish(
                        200,
                        ErasurePlan.of(
                                plan,
                                keys.count(),
                                preview,
                                RemainingCopies.of(cluster, names(topics))));
            } else {
                List<ErasedTopic> erased = eraser.prepare(keys, topics, token, scan);
                scan.requireCaller();
                scan.finish(202, resource(request, clusterId, start(keys, erased), true));
            }
        } catch (ProblemException e) {
            scan.fail(e);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private List<TopicImage> topics(String clusterId, @Nullable List<String> names) {
        if (names == null || names.isEmpty()) {
            throw Cluster.invalid("No topic is specified. List the topics in topic_names.");
        }
        names.forEach(name -> cluster.require(Operation.DELETE, ResourceKind.TOPIC, name));
        // A partition, a schedule or a webhook that this gateway does not know would be missed.
        if (!metadata.refresh().join()) {
            throw Cluster.rejected(
                    ErrorCode.LEADER_NOT_AVAILABLE,
                    "No controller is responding, so the erasure cannot start. Retry the request.");
        }
        MetadataImage image = cluster.image(clusterId);
        if (image.rulesLevel() < RulesLevels.ERASURES) {
            throw Cluster.rejected(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "Erasures need %s level %d, but the cluster is at level %d. Upgrade all nodes, and run `taffrail cluster finalize-upgrade`."
                            .formatted(
                                    RulesLevels.FEATURE, RulesLevels.ERASURES, image.rulesLevel()));
        }
        return new TreeSet<>(names)
                .stream().map(name -> erasable(image, cluster.existing(clusterId, name))).toList();
    }

    private TopicImage erasable(MetadataImage image, TopicImage topic) {
        String name = topic.name();
        if (Companion.of(topic) instanceof Companion kind) {
            throw Cluster.invalid(
                    "The %s in %s are erased with their topic. Specify %s instead."
                            .formatted(kind.contents(), name, Companion.ownerOf(name)));
        }
        if (ErasableTopics.rejection(image, topic) instanceof Rejection why) {
            throw Cluster.rejected(why.reason(), why.message());
        }
        if (topic.internal()) {
            throw Cluster.rejected(
                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                    "Keys cannot be erased from internal topic %s. Lower its retention.ms instead."
                            .formatted(name));
        }
        cluster.requireNotMirrored(name);
        if (MirrorConfigs.isCopying(image.configs(ConfigResource.topic(name)))) {
            throw Cluster.rejected(
                    ErrorCode.POLICY_VIOLATION,
                    "Topic %s is being restored, which can add more of the keys' records. Retry when the restore has finished."
                            .formatted(name));
        }
        return topic;
    }

    private static List<String> names(List<TopicImage> topics) {
        return topics.stream().map(TopicImage::name).toList();
    }

    private Erasure start(ErasedKeys keys, List<ErasedTopic> topics) {
        // A permission can be revoked during a long scan.
        topics.forEach(each ->
                cluster.require(
                        Operation.DELETE, ResourceKind.TOPIC, Companion.ownerOf(each.name())));
        UUID id = UUID.randomUUID();
        String principal = cluster.caller().now().caller().principal().toString();
        cluster.execute(
                cluster.authorizedOperations()
                        .startErasure(new ErasureRequest(id, principal, keys.count(), topics)),
                image -> image.erasures().find(id) != null);
        return Objects.requireNonNull(cluster.image().erasures().find(id));
    }

    /** The newest first. */
    @GetMapping(produces = "application/json")
    Listing<ErasureData> listErasures(
            HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        return new Listing<>(
                "KafkaErasureList",
                Addresses.of(request, clusterId).list("erasures"),
                cluster.image(clusterId).erasures().all().stream()
                        .filter(each -> !visibleTopics(each).isEmpty())
                        .map(each -> resource(request, clusterId, each, false))
                        .toList()
                        .reversed());
    }

    @GetMapping(path = "/{erasure}", produces = "application/json")
    ErasureData getErasure(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("erasure") String id) {
        if (find(clusterId, id) == null) {
            // Another gateway may have started it a moment ago.
            var _ = metadata.refresh().join();
        }
        if (!(find(clusterId, id) instanceof Erasure erasure)) {
            throw Cluster.notFound(
                    404,
                    "That erasure does not exist, or you may not delete any of its topics. Seven days after its completion, only the history lists it.");
        }
        return resource(request, clusterId, erasure, erasure.progress().isHidden());
    }

    private @Nullable Erasure find(String clusterId, String id) {
        return cluster.image(clusterId).erasures().all().stream()
                .filter(each -> each.request().id().toString().equals(id))
                .filter(each -> !visibleTopics(each).isEmpty())
                .findFirst()
                .orElse(null);
    }

    private List<String> visibleTopics(Erasure erasure) {
        Access access = cluster.caller().now();
        return erasure.request().topics().stream()
                .map(each -> Companion.ownerOf(each.name()))
                .distinct()
                .filter(name -> access.allows(Operation.DELETE, ResourceKind.TOPIC, name))
                .toList();
    }

    /**
     * @param withCopies finding them queries every coordinator
     */
    private ErasureData resource(
            HttpServletRequest request, String clusterId, Erasure erasure, boolean withCopies) {
        List<String> topics = visibleTopics(erasure);
        return ErasureData.of(
                Addresses.of(request, clusterId),
                cluster.image(),
                erasure,
                topics,
                withCopies ? RemainingCopies.of(cluster, topics) : null);
    }
}
