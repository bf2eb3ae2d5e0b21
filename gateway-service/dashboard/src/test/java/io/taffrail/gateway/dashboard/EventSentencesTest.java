package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.wire.HistoryLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventSentencesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            nullValues = "-",
            value = {
                "LEADER_CHANGED | PARTITION | orders-0 | LEADER_FENCED | {'leader':1,'leaderEpoch':4}"
                        + " | {'leader':2,'leaderEpoch':5} | election"
                        + " | orders-0: leader changed from broker 1 to broker 2 (broker down)",
                "LEADER_CHANGED | PARTITION | orders-0 | LEADER_FENCED | {'leader':1,'leaderEpoch':4}"
                        + " | {'leader':-1,'leaderEpoch':5} | election"
                        + " | orders-0: no leader, previously broker 1 (broker down)",
                "LEADER_CHANGED | PARTITION | orders-0 | LEADER_ELECTED"
                        + " | {'leader':-1,'leaderEpoch':5} | {'leader':1,'leaderEpoch':6} | election"
                        + " | orders-0: broker 1 became leader",
                "REPLICA_REPORTED | PARTITION | orders-0 | INCOMPLETE | -"
                        + " | {'broker':2,'endOffset':4,'committedEnd':9} | election"
                        + " | orders-0: broker 2 reported its log, which ends at offset 4 instead of 9 (incomplete)",
                "ISR_CHANGED | PARTITION | orders-0 | REPLICA_FENCED | {'isr':[1,2,3]} | {'isr':[1]}"
                        + " | isr"
                        + " | orders-0: brokers 2, 3 left the in-sync replicas (broker down)",
                "ISR_CHANGED | PARTITION | orders-0 | ISR_EXPANDED | {'isr':[1]} | {'isr':[1,2]} | isr"
                        + " | orders-0: broker 2 joined the in-sync replicas (replica caught up)",
                "REPLICAS_CHANGED | PARTITION | orders-0 | REASSIGNMENT_COMPLETED"
                        + " | {'replicas':[1,2]} | {'replicas':[1,3]} | admin"
                        + " | orders-0: replicas changed from 1, 2 to 1, 3 (reassignment completed)",
                "COORDINATOR_CHANGED | PARTITION | __consumer_offsets-3 | COORDINATOR_CHANGED"
                        + " | {'coordinator':-1} | {'coordinator':1001} | group"
                        + " | Gateway 1001 became group coordinator (partition 3)",
                "CONFIG_CHANGED | TOPIC | orders | - | {'retention.ms':'604800000'}"
                        + " | {'retention.ms':'3600000'} | config"
                        + " | orders: retention.ms changed from 7 d to 1 h",
                "CONFIG_CHANGED | BROKER | 2 | - | {'broker.drain':'true'} | - | config"
                        + " | Broker 2: broker.drain changed from true to default",
                "TOPIC_CREATED | TOPIC | t | - | - | {'partitions':1,'replicationFactor':3}"
                        + " | topic | Topic t created (1 partition, replication factor 3)",
                "NODE_FENCED | NODE | 1001 | - | - | - | node | Gateway 1001 went down",
                "ACL_ADDED | ACL | User:bob | - | - | {'resourceType':'TOPIC','resourceName':'pay',"
                        + "'patternType':'PREFIXED','principal':'User:bob','host':'10.0.0.0/8',"
                        + "'operation':'READ','permission':'ALLOW'} | admin"
                        + " | ACL added: allow read on topics with prefix pay for User:bob"
                        + " from 10.0.0.0/8",
                "ACL_REMOVED | ACL | User:bob | - | {'resourceType':'GROUP','resourceName':'*',"
                        + "'patternType':'LITERAL','principal':'User:bob','host':'*',"
                        + "'operation':'DELETE','permission':'DENY'} | - | admin"
                        + " | ACL removed: deny delete on all groups for User:bob",
                "PASSWORD_CHANGED | USER | bob | - | - | {'mechanism':'SCRAM-SHA-256'} | admin"
                        + " | Password of bob set",
                "QUOTA_CHANGED | USER | user bob | - | {'producer_byte_rate':1024.0} | - | admin"
                        + " | Quota of user bob: producer_byte_rate changed from 1024 to none",
                "API_KEY_CHANGED | USER | bob | - | - | {'key':'k1'} | admin"
                        + " | API key k1 created for bob",
                "HISTORY_GAP | CLUSTER | x | - | - | - | admin | History gap: the cluster",
            })
    void eachEventIsOneSentence(
            String type,
            String resourceType,
            String resource,
            String reason,
            String before,
            String after,
            String kind,
            String text) {
        var event =
                EventSentences.event(
                        new HistoryLine(
                                9,
                                1_000,
                                type,
                                resourceType,
                                resource,
                                "User:ann",
                                reason,
                                json(before),
                                json(after)));
        assertThat(event.text()).isEqualTo(text);
        assertThat(event.kind()).isEqualTo(kind);
        assertThat(event.who()).isEqualTo("User:ann");
    }

    @Test
    void aStateThatIsNotJsonIsShownAsText() {
        var event =
                EventSentences.event(
                        new HistoryLine(
                                9, 1, "TOPIC_DELETED", "TOPIC", "t", "User:x", null, "{", null));
        assertThat(event.before()).isNotNull();
        assertThat(event.before().asString()).isEqualTo("{");
        assertThat(event.text()).isEqualTo("Topic t deleted");
    }

    @Test
    void aKindSelectsAllOfItsTypes() {
        assertThat(EventSentences.types("")).isNull();
        assertThat(EventSentences.types("topic"))
                .isEqualTo(
                        "ERASURE_COMPLETED,ERASURE_STARTED,PARTITIONS_ADDED,TOPIC_CREATED,TOPIC_DELETED");
        assertThat(EventSentences.types("isr,leader_changed"))
                .isEqualTo("ISR_CHANGED,LEADER_CHANGED");
    }

    private static String json(String text) {
        return text == null ? null : text.replace('\'', '"');
    }
}
