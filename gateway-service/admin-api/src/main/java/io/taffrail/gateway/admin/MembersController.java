package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.RebalanceResources.Admission;
import io.taffrail.gateway.admin.RebalanceResources.JoinRequest;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.clusterclient.ClusterOperations.Quorum;
import io.taffrail.gateway.clusterclient.ClusterOperations.Voter;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.Protections;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The cluster's side of {@code taffrail up --join}: assigns ids, and returns the files that a node
 * needs to authenticate.
 */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/members", produces = "application/json")
@Tag(name = "controllers (v3)")
public final class MembersController {

    private static final List<String> SECURITY_FILES =
            List.of(
                    "security/ca.pem",
                    "security/ca.key",
                    "security/node.secret",
                    "security/first-users",
                    "security.properties");
    private static final Pattern HOST = Pattern.compile("[\\w.-]{1,253}|\\[[0-9a-fA-F:.]+]");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\..*|\\[::1]");
    private static final int PORT_MAX = 65_535;
    private static final int CONNECT_MS = 3_000;

    private final Cluster cluster;
    private final boolean isJoinable;
    private final boolean needsSecret;
    private final @Nullable Path nodeSecretFile;

    /**
     * @param isJoinable whether this process was started with {@code --cluster} or {@code --join}
     * @param needsSecret whether its settings make nodes authenticate to each other
     */
    public MembersController(
            Cluster cluster,
            boolean isJoinable,
            boolean needsSecret,
            @Nullable Path nodeSecretFile) {
        this.needsSecret = needsSecret;
        this.cluster = cluster;
        this.isJoinable = isJoinable;
        this.nodeSecretFile = nodeSecretFile;
    }

    /** Reserves ids for a node. The node then registers and adds itself to the quorum. */
    @PostMapping
    ResponseEntity<Admission> join(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestBody JoinRequest joining)
            throws IOException {
        MetadataImage image = cluster.image(clusterId);
        String host = joining.host();
        Integer port = joining.port();
        if (host == null
                || port == null
                || !HOST.matcher(host).matches()
                || port < 2
                || port > PORT_MAX) {
            throw Cluster.invalid(
                    "The fields host and port must be the address of the new controller's quorum listener, but are %s and %s."
                            .formatted(host, port));
        }
        int kafkaPort = Objects.requireNonNullElse(joining.kafkaPort(), 0);
        if (kafkaPort < 0 || kafkaPort > PORT_MAX) {
            throw Cluster.invalid(
                    "The field kafka_port is %d, which is not a port. Use 0 to %d."
                            .formatted(kafkaPort, PORT_MAX));
        }
        if (!isJoinable) {
            throw Cluster.invalid(
                    "This node does not accept other nodes. Restart it with `taffrail up --cluster`. In a cluster of separate services, use `taffrail controller add`.");
        }
        cluster.require(Operation.ALTER_CONFIGS, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
        Quorum quorum = cluster.await(cluster.operations().describeQuorum());
        Voter first = quorum.voters().getFirst();
        if (LOOPBACK.matcher(host).matches()
                != LOOPBACK.matcher(String.valueOf(first.host())).matches()) {
            throw Cluster.invalid(
                    "The nodes at %s and %s cannot reach each other, because only one address is a loopback address. Start both with --host and --advertise."
                            .formatted(host, first.host()));
        }
        Map<String, String> files = files(request);
        requireCompatible(image, joining.settings());
        boolean validateOnly = Boolean.TRUE.equals(joining.validateOnly());
        if (validateOnly) {
            requireReachable(host, port);
            requireReachable(host, port - 1);
            if (kafkaPort > 0) {
                requireReachable(host, kafkaPort);
            }
        }
        List<String> protections = Protections.missing(image, List.of());
        List<String> brokers =
                image.brokers().stream()
                        .map(node -> node.endpoint(Endpoint.KAFKA))
                        .filter(Objects::nonNull)
                        .map(at -> at.host() + ":" + at.port())
                        .toList();
        var peers =
                new ArrayList<>(
                        quorum.voters().stream()
                                .map(each -> each.id() + "@" + each.host() + ":" + each.port())
                                .toList());
        Optional<Voter> lost =
                quorum.voters().stream()
                        .filter(each -> host.equals(each.host()) && port.equals(each.port()))
                        .findFirst();
        if (lost.isPresent()) {
            int broker = replacedBroker(image, quorum, lost.get());
            int gateway =
                    Optional.ofNullable(image.node(broker))
                            .flatMap(node -> JoinedNode.sibling(image, node))
                            .map(NodeImage::id)
                            .orElse(NodeRole.FIRST_GATEWAY_ID + broker);
            return response(
                    new Admission(
                            "KafkaMember",
                            clusterId,
                            lost.get().id(),
                            broker,
                            gateway,
                            true,
                            nodeSecretFile != null,
                            protections,
                            peers,
                            brokers,
                            files));
        }
        if (!validateOnly
                && quorum.voters().size() == 1
                && JoinedNode.brokerAt(image, first.host(), first.port()).isEmpty()) {
            image.nodes().stream()
                    .filter(node ->
                            node.role() == NodeRole.BROKER
                                    && JoinedNode.sibling(image, node).isPresent())
                    .findFirst()
                    .ifPresent(founder ->
                            append(
                                    new JoinedNode(
                                            founder.id(),
                                            String.valueOf(first.host()),
                                            Objects.requireNonNull(first.port()))));
        }
        int id =
                JoinedNode.reservedAt(image, host, port)
                        .filter(reserved ->
                                quorum.voters().stream().noneMatch(each -> each.id() == reserved))
                        .orElseGet(() -> reserve(quorum, host, port, validateOnly));
        peers.add(id + "@" + host + ":" + port);
        return response(
                new Admission(
                        "KafkaMember",
                        clusterId,
                        id,
                        id,
                        NodeRole.FIRST_GATEWAY_ID + id,
                        false,
                        nodeSecretFile != null,
                        protections,
                        peers,
                        brokers,
                        files));
    }

    private void requireCompatible(MetadataImage image, @Nullable Map<String, String> settings) {
        if (needsSecret && nodeSecretFile == null) {
            throw Cluster.invalid(
                    "This node has security settings but no node secret, so other nodes cannot authenticate. Set taffrail.security.node-secret-file to the same secret on all nodes, or use `taffrail secure`.");
        }
        ClusterSettings.joinLevelRejection(image, settings)
                .or(() ->
                        Optional.ofNullable(settings)
                                .flatMap(each -> ClusterSettings.joinRejection(image, each)))
                .ifPresent(why -> {
                    throw Cluster.invalid(why);
                });
    }

    /** The joining node listens on its ports while it waits for the response. */
    private static void requireReachable(String host, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), CONNECT_MS);
        } catch (IOException e) {
            throw Cluster.invalid(
                    "The cluster cannot connect to the new node at %s:%d. Check that the other nodes resolve its --advertise name, and open the port."
                            .formatted(host, port));
        }
    }

    private static ResponseEntity<Admission> response(Admission admission) {
        return ResponseEntity.ok().cacheControl(CacheControl.noStore()).body(admission);
    }

    private static int replacedBroker(MetadataImage image, Quorum quorum, Voter voter) {
        if (quorum.isUp(voter)) {
            throw Cluster.invalid(
                    "Controller %d is running at %s:%d. Give this node its own --advertise or --controller-port."
                            .formatted(voter.id(), voter.host(), voter.port()));
        }
        return JoinedNode.brokerAt(image, voter.host(), voter.port()).orElse(voter.id());
    }

    /** If several nodes choose the same id concurrently, the first in the list keeps it. */
    private int reserve(Quorum quorum, String host, int port, boolean validateOnly) {
        while (true) {
            MetadataImage image = cluster.image();
            int id =
                    1
                            + Stream.of(
                                            quorum.voters().stream().map(Voter::id),
                                            image.nodes().stream()
                                                    .map(node ->
                                                            node.id() % NodeRole.FIRST_GATEWAY_ID),
                                            JoinedNode.all(image).stream()
                                                    .map(JoinedNode::brokerId))
                                    .flatMap(ids -> ids)
                                    .max(Integer::compare)
                                    .orElse(0);
            if (id >= NodeRole.FIRST_GATEWAY_ID) {
                throw Cluster.invalid(
                        "The next node id would be %d, but broker ids end at 999. Add separate brokers with unused ids instead."
                                .formatted(id));
            }
            if (validateOnly) {
                return id;
            }
            var member = new JoinedNode(id, host, port);
            append(member);
            if (JoinedNode.all(cluster.image()).stream()
                    .filter(each -> each.brokerId() == id)
                    .findFirst()
                    .equals(Optional.of(member))) {
                return id;
            }
        }
    }

    private void append(JoinedNode member) {
        cluster.execute(
                cluster.admin()
                        .alterConfigs(
                                ConfigResource.ALL_BROKERS,
                                List.of(
                                        new ConfigChange(
                                                RebalanceConfigs.MEMBERS,
                                                member.encode(),
                                                ConfigChange.Edit.APPEND))),
                image -> JoinedNode.all(image).contains(member));
    }

    /** Empty if the cluster is unsecured, or uses externally issued certificates. */
    private Map<String, String> files(HttpServletRequest request) throws IOException {
        var files = new TreeMap<String, String>();
        Path data =
                nodeSecretFile == null
                        ? null
                        : nodeSecretFile.toAbsolutePath().resolveSibling("..").normalize();
        if (data == null || !SECURITY_FILES.stream().map(data::resolve).allMatch(Files::exists)) {
            return files;
        }
        if (!request.isSecure()
                || request.getHeader("Authorization") == null
                || cluster.caller().caller().principal().equals(Principal.ANONYMOUS)) {
            throw Cluster.rejected(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    "Joining this cluster requires HTTPS and an invitation. Run `taffrail cluster invite`.");
        }
        if (!cluster.caller().now().isUnlimited()) {
            throw Cluster.rejected(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    "The node secret grants every permission, so only a super user can hand it out. Run `taffrail cluster invite` as a super user.");
        }
        for (String name : SECURITY_FILES) {
            files.put(name, Files.readString(data.resolve(name)));
        }
        return files;
    }
}
