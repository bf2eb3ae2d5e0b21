package io.taffrail.systemtest.access;

import static io.taffrail.systemtest.access.Questions.ask;

import io.taffrail.systemtest.access.Questions.Question;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Requests about the cluster, its users, ACLs and quotas. */
final class AdminQuestions {

    private AdminQuestions() {}

    static Stream<Question> ofTheCluster() {
        return Stream.of(
                ask(
                        "DescribeCluster",
                        1,
                        () ->
                                new DescribeClusterRequestData()
                                        .setIncludeClusterAuthorizedOperations(true)),
                ask("DescribeLogDirs", 4, DescribeLogDirsRequestData::new),
                ask("ListPartitionReassignments", 0, ListPartitionReassignmentsRequestData::new),
                ask("AlterPartitionReassignments", 0, AlterPartitionReassignmentsRequestData::new),
                ask(
                        "UnregisterBroker",
                        0,
                        () -> new UnregisterBrokerRequestData().setBrokerId(77)));
    }

    static Stream<Question> ofAccess() {
        return Stream.of(
                ask(
                        "DescribeAcls",
                        3,
                        () ->
                                new DescribeAclsRequestData()
                                        .setResourceTypeFilter((byte) 1)
                                        .setResourceNameFilter(null)
                                        .setPrincipalFilter(null)
                                        .setHostFilter(null)
                                        .setPatternTypeFilter((byte) 1)
                                        .setOperation((byte) 1)
                                        .setPermissionType((byte) 1)),
                ask("CreateAcls", 3, AdminQuestions::createAcls),
                ask("DeleteAcls", 3, AdminQuestions::deleteAcls),
                ask(
                        "DescribeUserScramCredentials",
                        0,
                        DescribeUserScramCredentialsRequestData::new),
                ask("SetPassword", 0, () -> password(1, 4096)),
                ask("SetPassword-easy", 0, () -> password(1, 4095)),
                ask("SetPassword-plain", 0, () -> password(0, 4096)),
                ask("DeletePassword", 0, () -> noPassword(1)),
                ask("DeletePassword-again", 0, () -> noPassword(1)),
                ask("DeletePassword-twice", 0, () -> noPassword(1, 2)),
                ask("DescribeClientQuotas", 1, DescribeClientQuotasRequestData::new),
                ask("SetQuota", 1, () -> quota("user", "producer_byte_rate", 1024)),
                ask("SetQuota-unknown", 1, () -> quota("user", "producer_rate", 1024)),
                ask("SetQuota-address", 1, () -> quota("ip", "producer_byte_rate", 1024)),
                ask("SetQuota-negative", 1, () -> quota("user", "producer_byte_rate", -1)),
                ask("SetQuota-planet", 1, () -> quota("planet", "producer_byte_rate", 1024)));
    }

    private static ApiMessage password(int mechanism, int iterations) {
        return new AlterUserScramCredentialsRequestData()
                .setUpsertions(
                        List.of(
                                new ScramCredentialUpsertion()
                                        .setName("zoe")
                                        .setMechanism((byte) mechanism)
                                        .setIterations(iterations)
                                        .setSalt(new byte[16])
                                        .setSaltedPassword(new byte[32])));
    }

    private static ApiMessage noPassword(int... mechanisms) {
        return new AlterUserScramCredentialsRequestData()
                .setDeletions(
                        IntStream.of(mechanisms)
                                .mapToObj(mechanism ->
                                        new ScramCredentialDeletion()
                                                .setName("zoe")
                                                .setMechanism((byte) mechanism))
                                .toList());
    }

    private static AclCreation acl(String resource, int operation) {
        return new AclCreation()
                .setResourceType((byte) 2)
                .setResourceName(resource)
                .setResourcePatternType((byte) 3)
                .setPrincipal("User:zoe")
                .setHost("*")
                .setOperation((byte) operation)
                .setPermissionType((byte) 3);
    }

    private static ApiMessage createAcls() {
        return new CreateAclsRequestData()
                .setCreations(List.of(acl("passing", 3), acl("", 3), acl("passing", 9)));
    }

    private static ApiMessage deleteAcls() {
        return new DeleteAclsRequestData()
                .setFilters(
                        List.of(
                                new DeleteAclsFilter()
                                        .setResourceTypeFilter((byte) 2)
                                        .setResourceNameFilter("passing")
                                        .setPrincipalFilter(null)
                                        .setHostFilter(null)
                                        .setPatternTypeFilter((byte) 3)
                                        .setOperation((byte) 1)
                                        .setPermissionType((byte) 1)));
    }

    private static ApiMessage quota(String type, String key, double value) {
        var entry =
                new AlterClientQuotasRequestData.EntryData()
                        .setEntity(
                                List.of(
                                        new AlterClientQuotasRequestData.EntityData()
                                                .setEntityType(type)
                                                .setEntityName(
                                                        type.equals("ip") ? "10.0.0.7" : "zoe")))
                        .setOps(
                                List.of(
                                        new AlterClientQuotasRequestData.OpData()
                                                .setKey(key)
                                                .setValue(value)));
        return new AlterClientQuotasRequestData().setEntries(List.of(entry)).setValidateOnly(true);
    }
}
