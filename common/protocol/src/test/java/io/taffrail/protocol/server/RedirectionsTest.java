package io.taffrail.protocol.server;

import static org.apache.kafka.common.protocol.Errors.COORDINATOR_LOAD_IN_PROGRESS;
import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.NOT_COORDINATOR;
import static org.apache.kafka.common.protocol.Errors.NOT_LEADER_OR_FOLLOWER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class RedirectionsTest {

    private static final int NEVER = -1;

    @Test
    void aClientThatIsOnlyRedirectedIsStuckAfter15Seconds() {
        assertThat(stuckAfterS(1, produce(NOT_LEADER_OR_FOLLOWER), new MetadataResponseData()))
                .isEqualTo(15);
        assertThat(stuckAfterS(3, endTxn(NOT_COORDINATOR), new FindCoordinatorResponseData()))
                .isEqualTo(15);
    }

    @Test
    void aLongBackoffTakesFiveResponses() {
        assertThat(stuckAfterS(30, produce(NOT_LEADER_OR_FOLLOWER))).isEqualTo(120);
    }

    @Test
    void aLongRebalanceDoesNotLookLikeThat() {
        assertThat(stuckAfterS(1, produce(NOT_LEADER_OR_FOLLOWER, NONE))).isEqualTo(NEVER);
        assertThat(stuckAfterS(1, produce(NONE), produce(NOT_LEADER_OR_FOLLOWER))).isEqualTo(NEVER);
        assertThat(stuckAfterS(1, null, produce(NOT_LEADER_OR_FOLLOWER))).isEqualTo(NEVER);
    }

    @Test
    void neitherDoRareElectionsASlowLoadOrAnIdleConsumer() {
        assertThat(stuckAfterS(46, produce(NOT_LEADER_OR_FOLLOWER))).isEqualTo(NEVER);
        assertThat(stuckAfterS(1, endTxn(COORDINATOR_LOAD_IN_PROGRESS))).isEqualTo(NEVER);
        assertThat(stuckAfterS(1, new FetchResponseData())).isEqualTo(NEVER);
    }

    /** Repeats the responses for ten minutes. */
    private static int stuckAfterS(int intervalS, ApiMessage... responses) {
        var redirections = new Redirections();
        for (int second = 0; second < 600; second += intervalS) {
            for (ApiMessage response : responses) {
                redirections.onResponse(response, TimeUnit.SECONDS.toNanos(second));
                if (redirections.isStuck()) {
                    return second;
                }
            }
        }
        return NEVER;
    }

    private static ApiMessage produce(Errors... ofPartitions) {
        var topic = new TopicProduceResponse().setName("orders");
        for (Errors error : ofPartitions) {
            topic.partitionResponses()
                    .add(new PartitionProduceResponse().setErrorCode(error.code()));
        }
        var response = new ProduceResponseData();
        response.responses().add(topic);
        return response;
    }

    private static ApiMessage endTxn(Errors error) {
        return new EndTxnResponseData().setErrorCode(error.code());
    }
}
