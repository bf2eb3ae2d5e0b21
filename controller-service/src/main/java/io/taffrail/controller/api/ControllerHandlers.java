package io.taffrail.controller.api;

import io.taffrail.controller.decide.ClusterSize;
import io.taffrail.controller.liveness.NodeWatch;
import io.taffrail.controller.quorum.EntryFeed;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.access.ClientQuotas;
import io.taffrail.protocol.server.ApiHandler;
import java.util.List;
import java.util.Map;

/** The request handlers of a controller. */
public final class ControllerHandlers {

    private ControllerHandlers() {}

    /**
     * @param defaults the broker settings that apply unless they are changed dynamically
     */
    public static List<ApiHandler> of(
            MetadataLog log,
            EntryFeed feed,
            NodeWatch watch,
            Loop loop,
            Clock clock,
            Map<String, String> defaults) {
        var proposer =
                new Proposer(log, loop, clock, ClusterSize.of(Runtime.getRuntime().maxMemory()));
        var quotas = new ClientQuotas(() -> log.image().access());
        var mutations = new Mutations(proposer, quotas, clock);
        var voterChanges = new VoterChanges(log);
        return List.of(
                new CreateTopicsHandler(proposer, mutations, defaults),
                new DeleteTopicsHandler(proposer, mutations, defaults),
                new CreatePartitionsHandler(mutations),
                new AlterConfigsHandler(proposer),
                new IncrementalAlterConfigsHandler(proposer),
                new BrokerRegistrationHandler(proposer, watch),
                new ReportReplicasHandler(proposer),
                new ChangeTiersHandler(proposer),
                new ChangeLossesHandler(proposer),
                new ChangeErasuresHandler(proposer),
                new ChangeQueuesHandler(proposer),
                new BrokerHeartbeatHandler(proposer, watch),
                new AlterPartitionHandler(proposer),
                new AllocateProducerIdsHandler(proposer),
                new UnregisterBrokerHandler(proposer),
                new UnregisterControllerHandler(log),
                new UpdateFeaturesHandler(proposer),
                new CreateAclsHandler(proposer),
                new DeleteAclsHandler(proposer),
                new AlterUserScramCredentialsHandler(proposer),
                new AlterClientQuotasHandler(proposer),
                new ChangeApiKeyHandler(proposer),
                new ChangeAccessHandler(proposer),
                new ImportMetadataHandler(proposer),
                new ElectLeadersHandler(proposer),
                new AlterPartitionReassignmentsHandler(proposer),
                new ListPartitionReassignmentsHandler(proposer),
                new DescribeQuorumHandler(log, clock),
                new AddRaftVoterHandler(voterChanges),
                new RemoveRaftVoterHandler(voterChanges),
                new FollowMetadataHandler(proposer, feed, loop));
    }
}
