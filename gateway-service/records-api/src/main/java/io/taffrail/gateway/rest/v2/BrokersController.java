package io.taffrail.gateway.rest.v2;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.http.ProxyErrors;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.List;
import java.util.Map;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lists the ids of the live brokers in the REST proxy v2 format. */
@RestController
@Tag(name = "topics (v2)")
public final class BrokersController {

    private final ClusterMetadata cluster;

    public BrokersController(ClusterMetadata cluster) {
        this.cluster = cluster;
    }

    @GetMapping(
            path = "/brokers",
            produces = {ProxyErrors.MEDIA_TYPE, "application/json"})
    Map<String, List<Integer>> brokers() {
        MetadataImage image = orProblem(cluster.known());
        return Map.of("brokers", image.brokers().stream().map(NodeImage::id).toList());
    }
}
