package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.OperationResources.Quorum;
import io.taffrail.gateway.admin.OperationResources.Voter;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.plan.Plan;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The controllers and their positions in the metadata log (KIP-595). */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/quorum", produces = "application/json")
@Tag(name = "controllers (v3)")
public final class QuorumController {

    private static final int PORT_MAX = 65_535;

    private final Cluster cluster;

    public QuorumController(Cluster cluster) {
        this.cluster = cluster;
    }

    @GetMapping
    Quorum get(HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        cluster.image(clusterId);
        ClusterOperations.Quorum quorum = cluster.await(cluster.operations().describeQuorum());
        return new Quorum(
                "KafkaQuorum",
                Addresses.of(request, clusterId).quorum(),
                clusterId,
                quorum.leaderId(),
                quorum.leaderEpoch(),
                quorum.committedIndex(),
                quorum.voters().stream().map(voter -> resource(voter, quorum)).toList());
    }

    /**
     * Adds a controller, which must be running with an empty directory. Responds when it has caught
     * up and is a voter.
     */
    @PostMapping("/voters")
    Quorum add(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestBody Requests.Voter body) {
        cluster.image(clusterId);
        Integer id = body.controllerId();
        String host = body.host();
        Integer port = body.port();
        if (id == null || host == null || port == null) {
            throw Cluster.invalid(
                    "The fields controller_id, host and port are required. They"
                            + " identify the new voter and its quorum listener.");
        }
        if (port < 1 || port > PORT_MAX) {
            throw Cluster.invalid(
                    "Port " + port + " is out of range. Use a port from 1 to " + PORT_MAX + ".");
        }
        cluster.await(cluster.operations().addVoter(id, host, port));
        return get(request, clusterId);
    }

    /** Removes a voter. Stop the controller afterwards. */
    @DeleteMapping("/voters/{controller}")
    ResponseEntity<Void> remove(
            @PathVariable("cluster") String clusterId, @PathVariable("controller") int id) {
        cluster.image(clusterId);
        PlanRequest.ofThread().confirm(() -> removal(id));
        cluster.await(cluster.operations().removeVoter(id));
        return ResponseEntity.noContent().build();
    }

    private Plan removal(int id) {
        ClusterOperations.Quorum quorum = cluster.await(cluster.operations().describeQuorum());
        ClusterOperations.Voter voter =
                quorum.voters().stream()
                        .filter(each -> each.id() == id)
                        .findFirst()
                        .orElseThrow(() ->
                                Cluster.rejected(
                                        ErrorCode.VOTER_NOT_FOUND,
                                        "Controller " + id + " is not a voter."));
        requireMajorityWithout(quorum, id);
        return Plan.of(
                "remove_voter", "controller_id", id, "host", voter.host(), "port", voter.port());
    }

    /** For plans; the controller checks this again when it removes the voter. */
    static void requireMajorityWithout(ClusterOperations.Quorum quorum, int id) {
        List<ClusterOperations.Voter> others =
                quorum.voters().stream().filter(each -> each.id() != id).toList();
        List<Integer> down =
                others.stream()
                        .filter(each -> !quorum.isUp(each))
                        .map(ClusterOperations.Voter::id)
                        .toList();
        if (others.isEmpty()) {
            throw Cluster.rejected(
                    ErrorCode.INVALID_REQUEST,
                    "Controller " + id + " is the last voter. Add another voter first.");
        }
        if (2 * down.size() >= others.size()) {
            throw Cluster.rejected(
                    ErrorCode.INVALID_REQUEST,
                    "Without controller %d, the quorum would have no majority, because controllers %s are down. Start or remove them first."
                            .formatted(id, down));
        }
    }

    private static Voter resource(ClusterOperations.Voter voter, ClusterOperations.Quorum quorum) {
        boolean isKnown = voter.lastIndex() >= 0;
        return new Voter(
                voter.id(),
                voter.host(),
                voter.port(),
                voter.id() == quorum.leaderId(),
                isKnown ? voter.lastIndex() : null,
                isKnown ? Math.max(0, quorum.committedIndex() - voter.lastIndex()) : null);
    }
}
