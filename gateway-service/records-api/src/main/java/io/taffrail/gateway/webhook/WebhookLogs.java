package io.taffrail.gateway.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ClusterAdmin.NewTopic;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ConditionalWriter;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Map;

/** Access to the internal topics of webhooks, which have one partition each. Calls block. */
public record WebhookLogs(
        ClusterMetadata metadata,
        ClusterAdmin admin,
        PartitionReader reader,
        PartitionWriter writer,
        ConditionalWriter conditionalWriter) {

    static final int TIMEOUT_MS = 5_000;
    private static final short DEFAULTED = -1;

    /** Creates the topic unless it exists. */
    CallResult<TopicImage> ensure(String name) {
        if (metadata.image().topic(name) == null) {
            CallResult<Done> created =
                    admin.createTopic(new NewTopic(name, 1, DEFAULTED, Map.of(), Map.of()), false)
                            .join();
            if (created instanceof CallResult.Failure<Done>(Rejection why)
                    && why.reason() != ErrorCode.TOPIC_ALREADY_EXISTS) {
                return CallResult.failure(why);
            }
            var _ = metadata.await(image -> image.topic(name) != null, TIMEOUT_MS).join();
        }
        return metadata.topic(name);
    }
}
