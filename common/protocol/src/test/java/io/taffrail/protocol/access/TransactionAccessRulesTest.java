package io.taffrail.protocol.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class TransactionAccessRulesTest {
    private static final Uuid ID = new Uuid(1, 2);

    private static final MetadataImage IMAGE =
            MetadataImage.EMPTY.evolve(
                    new TopicCreated(
                            new TopicImage(
                                    new UUID(1, 2),
                                    "orders",
                                    false,
                                    List.of(PartitionImage.created(0, List.of(1), List.of(1))))),
                    1);

    @Test
    void aCommitByTopicIdRequiresThePermissionOnItsTopic() {
        assertThat(commit("READ TOPIC orders").requested()).isNotNull();

        Responses denied = commit("READ TOPIC other");
        assertThat(denied.requested()).isNull();
        assertThat(denied.errors()).containsOnlyKeys(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(((TxnOffsetCommitResponseData) denied.response()).topics().getFirst().topicId())
                .isEqualTo(ID);
    }

    private static Responses commit(String onTopic) {
        var topic =
                new TxnOffsetCommitRequestTopic()
                        .setTopicId(ID)
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition()));
        return Responses.to(
                new TxnOffsetCommitRequestData()
                        .setTransactionalId("t")
                        .setGroupId("g")
                        .setTopics(List.of(topic)),
                6,
                Permissions.of("WRITE TRANSACTIONAL_ID t", "READ GROUP g", onTopic),
                IMAGE,
                new TxnOffsetCommitResponseData());
    }

    @Test
    void describingTransactionsCountsAsDeniedOnlyIfAnIdIs() {
        assertThat(describe("t").isPartlyDenied()).isFalse();
        assertThat(describe("t", "other").isPartlyDenied()).isTrue();
    }

    private static AuthorizationResult.Amended describe(String... ids) {
        return (AuthorizationResult.Amended)
                TransactionRules.describe(
                        new AuthorizationContext(
                                new DescribeTransactionsRequestData()
                                        .setTransactionalIds(List.of(ids)),
                                (short) 0,
                                Permissions.of("DESCRIBE TRANSACTIONAL_ID t"),
                                IMAGE));
    }
}
