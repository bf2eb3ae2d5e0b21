package io.taffrail.gateway.api;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.api.AclHandler;
import io.taffrail.protocol.api.DescribeClientQuotasHandler;
import io.taffrail.protocol.api.DescribeClusterHandler;
import io.taffrail.protocol.api.DescribeConfigsHandler;
import io.taffrail.protocol.api.DescribeTopicPartitionsHandler;
import io.taffrail.protocol.api.DescribeUserScramCredentialsHandler;
import io.taffrail.protocol.api.FindCoordinatorHandler;
import io.taffrail.protocol.api.ForwardingHandler;
import io.taffrail.protocol.api.IdempotentProducerIdHandler;
import io.taffrail.protocol.api.IsolationCheck;
import io.taffrail.protocol.api.IsolationGuard;
import io.taffrail.protocol.api.ListConfigResourcesHandler;
import io.taffrail.protocol.api.MetadataHandler;
import io.taffrail.protocol.api.NoGroupsHandler;
import io.taffrail.protocol.api.NoLogDirsHandler;
import io.taffrail.protocol.api.NotLeaderHandler;
import io.taffrail.protocol.api.ProducerIdAllocator;
import io.taffrail.protocol.api.TopicCreation;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The handlers of a gateway's own Kafka listener: the APIs that every node serves, and those of its
 * coordinators. Brokers serve the records.
 */
final class GatewayHandlers {

    private GatewayHandlers() {}

    /**
     * @param coordinators handlers that take precedence over the others
     * @param configs this node's effective settings
     * @param access this node's access rules
     */
    static List<ApiHandler> all(
            int nodeId,
            ControllerLink link,
            Function<MetadataImage, EffectiveConfigs> configs,
            Supplier<AccessRules> access,
            List<ApiHandler> coordinators,
            IsolationCheck isolation) {
        var creation = new TopicCreation(link);
        var handlers = new ArrayList<>(coordinators);
        var guard = new IsolationGuard(isolation);
        handlers.add(new MetadataHandler(link::image, configs, creation));
        handlers.add(
                guard.around(
                        new FindCoordinatorHandler(link::image, creation), Exchange::closeQuietly));
        handlers.add(new DescribeClusterHandler(link::image));
        handlers.add(new DescribeTopicPartitionsHandler(link::image));
        handlers.add(new DescribeConfigsHandler(nodeId, link::image, configs));
        handlers.add(new ListConfigResourcesHandler(link::image));
        handlers.add(new IdempotentProducerIdHandler(new ProducerIdAllocator(nodeId, link)));
        handlers.add(new NoLogDirsHandler());
        handlers.add(new NoGroupsHandler());
        handlers.addAll(AclHandler.all(link, access));
        handlers.add(new DescribeUserScramCredentialsHandler(link::image));
        handlers.add(new DescribeClientQuotasHandler(link::image));
        handlers.addAll(NotLeaderHandler.all());
        handlers.addAll(ForwardingHandler.all(link));
        return handlers;
    }
}
