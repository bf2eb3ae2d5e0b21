package io.taffrail.controller.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Users, ACLs and quotas over the wire, as brokers and gateways forward them. */
class AccessApiTest {

    @RegisterExtension
    final LoneController controller =
            new LoneController(
                    Map.of(
                            "authorizer.class.name",
                            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                            "super.users",
                            "User:ANONYMOUS"));

    @Test
    void eachAclOfARequestGetsItsOwnResult() throws Exception {
        try (var node = TestNode.broker(0, controller.port())) {
            CreateAclsResponseData made =
                    node.ask(
                            new CreateAclsRequestData()
                                    .setCreations(
                                            List.of(acl("orders", "*"), acl("orders", "x y"))),
                            CreateAclsResponseData.class);

            assertThat(made.results())
                    .extracting(AclCreationResult::errorCode)
                    .containsExactly(Errors.NONE.code(), Errors.INVALID_REQUEST.code());
            assertThat(controller.image().access().acls()).hasSize(1);

            DeleteAclsResponseData gone =
                    node.ask(
                            new DeleteAclsRequestData().setFilters(List.of(ofTopic("orders"))),
                            DeleteAclsResponseData.class);

            assertThat(gone.filterResults().getFirst().matchingAcls())
                    .singleElement()
                    .satisfies(acl -> assertThat(acl.principal()).isEqualTo("User:alice"))
                    .satisfies(acl -> assertThat(acl.errorMessage()).isNull());
            assertThat(controller.image().access().acls()).isEmpty();
        }
    }

    private static AclCreation acl(String topic, String host) {
        return new AclCreation()
                .setResourceType((byte) 2)
                .setResourceName(topic)
                .setResourcePatternType((byte) 3)
                .setPrincipal("User:alice")
                .setHost(host)
                .setOperation((byte) 3)
                .setPermissionType((byte) 3);
    }

    private static DeleteAclsFilter ofTopic(String topic) {
        return new DeleteAclsFilter()
                .setResourceTypeFilter((byte) 2)
                .setResourceNameFilter(topic)
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setPatternTypeFilter((byte) 3)
                .setOperation((byte) 1)
                .setPermissionType((byte) 1);
    }

    @Test
    void aCredentialArrivesWithoutThePassword() throws Exception {
        try (var node = TestNode.broker(0, controller.port())) {
            var alice =
                    new ScramCredentialUpsertion()
                            .setName("alice")
                            .setMechanism((byte) 1)
                            .setIterations(4096)
                            .setSalt(new byte[] {1, 2})
                            .setSaltedPassword(new byte[32]);
            var bob = new ScramCredentialDeletion().setName("bob").setMechanism((byte) 1);

            var response =
                    node.ask(
                            new AlterUserScramCredentialsRequestData()
                                    .setUpsertions(List.of(alice))
                                    .setDeletions(List.of(bob)),
                            AlterUserScramCredentialsResponseData.class);

            assertThat(response.results())
                    .extracting(
                            AlterUserScramCredentialsResult::user,
                            result -> Errors.forCode(result.errorCode()))
                    .containsExactlyInAnyOrder(
                            tuple("alice", Errors.NONE), tuple("bob", Errors.RESOURCE_NOT_FOUND));
            assertThat(controller.image().access().users()).containsExactly("alice");
        }
    }

    @Test
    void creatingPartitionsFasterThanTheQuotaReturnsAThrottleTime() throws Exception {
        try (var node = TestNode.broker(0, controller.port())) {
            limitMutations(node, 1);

            assertThat(errorOf(node, "burst", 30)).isEqualTo(Errors.NONE);
            var rejected = node.createTopic("more", 1, 1);

            assertThat(Errors.forCode(rejected.topics().find("more").errorCode()))
                    .isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
            assertThat(rejected.throttleTimeMs()).isPositive();

            limitMutations(node, null);
            assertThat(errorOf(node, "more", 1)).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void aQuotaForAHostNameIsStoredForItsAddress() throws Exception {
        try (var node = TestNode.broker(0, controller.port())) {
            assertThat(limitConnections(node, "[not-a-host")).isEqualTo(Errors.INVALID_REQUEST);
            assertThat(limitConnections(node, "LOCALHOST")).isEqualTo(Errors.NONE);

            assertThat(controller.image().access().quotas().keySet())
                    .singleElement()
                    .satisfies(entity ->
                            assertThat(InetAddress.ofLiteral(entity.ip()).isLoopbackAddress())
                                    .isTrue());
        }
    }

    private static Errors limitConnections(TestNode node, String host) throws Exception {
        var entry =
                new EntryData()
                        .setEntity(
                                List.of(new EntityData().setEntityType("ip").setEntityName(host)))
                        .setOps(
                                List.of(
                                        new OpData()
                                                .setKey("connection_creation_rate")
                                                .setValue(500)));
        var response =
                node.ask(
                        new AlterClientQuotasRequestData().setEntries(List.of(entry)),
                        AlterClientQuotasResponseData.class);
        return Errors.forCode(response.entries().getFirst().errorCode());
    }

    private static Errors errorOf(TestNode node, String topic, int partitions) throws Exception {
        var response = node.createTopic(topic, partitions, 1);
        return Errors.forCode(response.topics().find(topic).errorCode());
    }

    private static void limitMutations(TestNode node, Integer perSecond) throws Exception {
        var edit =
                new OpData()
                        .setKey("controller_mutation_rate")
                        .setValue(perSecond == null ? 0 : perSecond)
                        .setRemove(perSecond == null);
        var entry =
                new EntryData()
                        .setEntity(
                                List.of(new EntityData().setEntityType("user").setEntityName(null)))
                        .setOps(List.of(edit));
        var response =
                node.ask(
                        new AlterClientQuotasRequestData().setEntries(List.of(entry)),
                        AlterClientQuotasResponseData.class);
        assertThat(response.entries().getFirst().errorCode()).isZero();
    }
}
