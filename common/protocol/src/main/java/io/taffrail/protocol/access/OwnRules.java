package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.CREATE_TOKENS;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.WRITE;

import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.CredentialRights;
import io.taffrail.kernel.access.HistoryRights;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.protocol.wire.AppendIfRequest;
import io.taffrail.protocol.wire.AppendIfResponse;
import io.taffrail.protocol.wire.BrokerCompactionRequest;
import io.taffrail.protocol.wire.ChangeApiKeyRequest;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;
import io.taffrail.protocol.wire.HistoryResponse;
import io.taffrail.protocol.wire.PartitionStandingRequest;
import io.taffrail.protocol.wire.PartitionStandingResponse;
import io.taffrail.protocol.wire.StrayLogsRequest;
import io.taffrail.protocol.wire.StrayLogsResponse;
import java.util.TreeSet;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Authorization rules that Kafka does not have, modelled on the closest Kafka equivalents. */
final class OwnRules {

    private OwnRules() {}

    static Ruling history(Asked asked) {
        Errors denied = Errors.CLUSTER_AUTHORIZATION_FAILED;
        if (!asked.access().allowsOnCluster(DESCRIBE)) {
            return new Ruling.Refused(HistoryResponse.error(denied.code(), denied.message()));
        }
        return Ruling.filtered(
                HistoryResponse.class,
                all ->
                        all.errorCode() != 0
                                ? all
                                : HistoryResponse.of(
                                        all.lines().stream()
                                                .filter(line ->
                                                        HistoryRights.maySee(
                                                                asked.access(),
                                                                line.resourceType(),
                                                                line.resourceName()))
                                                .toList()));
    }

    static Ruling partitionStanding(Asked asked) {
        var request = asked.request(PartitionStandingRequest.class);
        return asked.allowsTopic(DESCRIBE, request.topic())
                ? Ruling.PASSED
                : new Ruling.Refused(
                        PartitionStandingResponse.error(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
    }

    /** The same permission as Produce. */
    static Ruling appendIf(Asked asked) {
        var request = asked.request(AppendIfRequest.class);
        // Without a node secret, only CLUSTER_ACTION identifies a gateway that registers a schema.
        boolean isRegistration =
                request.topic().equals(StateTopics.SCHEMAS)
                        && asked.access().allowsOnCluster(Operation.CLUSTER_ACTION);
        return isRegistration || asked.allowsTopic(WRITE, request.topic())
                ? Ruling.PASSED
                : new Ruling.Refused(
                        AppendIfResponse.error(
                                Errors.TOPIC_AUTHORIZATION_FAILED.code(),
                                asked.lack(WRITE, ResourceKind.TOPIC, request.topic())));
    }

    /** A request for one topic requires only DESCRIBE on that topic. */
    static Ruling brokerCompaction(Asked asked) {
        String topic = asked.request(BrokerCompactionRequest.class).topic();
        boolean mayKnow =
                topic == null
                        ? asked.access().allowsOnCluster(DESCRIBE)
                        : asked.allowsTopic(DESCRIBE, topic);
        return mayKnow ? Ruling.PASSED : new Ruling.Refused(null);
    }

    /** Listing is authorized like DescribeLogDirs, and changes like AlterReplicaLogDirs. */
    static Ruling strayLogs(Asked asked) {
        Operation needed =
                asked.request(StrayLogsRequest.class).isChange() ? Operation.ALTER : DESCRIBE;
        return asked.access().allowsOnCluster(needed)
                ? Ruling.PASSED
                : new Ruling.Refused(
                        StrayLogsResponse.error(Errors.CLUSTER_AUTHORIZATION_FAILED.code(), null));
    }

    /**
     * As with Kafka's delegation tokens, users manage their own keys, and need CREATE_TOKENS on
     * another user to manage that user's keys.
     */
    static Ruling changeApiKey(Asked asked) {
        var request = asked.request(ChangeApiKeyRequest.class);
        ApiKey key =
                request.key() == null
                        ? asked.image().access().apiKeys().get(request.id())
                        : request.key();
        boolean mayHave = mayHaveKeysOf(asked, key == null ? null : Principal.user(key.user()));
        if (mayHave && key != null && request.key() != null && !asked.access().covers(key.user())) {
            return new Ruling.Refused(
                    new ChangeApiKeyResponse(
                            Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED.code(),
                            CredentialRights.objectionToKey(asked.access(), key.user())));
        }
        return mayHave
                ? Ruling.PASSED
                : new Ruling.Refused(
                        new ChangeApiKeyResponse(
                                Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED.code(),
                                key == null
                                        ? "you have no API key " + request.id()
                                        : asked.lack(
                                                CREATE_TOKENS,
                                                ResourceKind.USER,
                                                Principal.user(key.user()).toString())));
    }

    /**
     * As in Kafka, except that a caller cannot gain permissions by setting another user's password.
     */
    static Ruling changePasswords(Asked asked) {
        if (!asked.access().allowsOnCluster(Operation.ALTER)) {
            return asked.refused(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
        var request = asked.request(AlterUserScramCredentialsRequestData.class);
        var users = new TreeSet<String>();
        request.deletions().forEach(each -> users.add(each.name()));
        request.upsertions().forEach(each -> users.add(each.name()));
        for (String user : users) {
            String why = CredentialRights.objectionToPassword(asked.access(), user);
            if (why != null) {
                return new Ruling.Refused(
                        new AlterUserScramCredentialsResponseData()
                                .setResults(
                                        users.stream()
                                                .map(each ->
                                                        new AlterUserScramCredentialsResult()
                                                                .setUser(each)
                                                                .setErrorCode(
                                                                        Errors
                                                                                .CLUSTER_AUTHORIZATION_FAILED
                                                                                .code())
                                                                .setErrorMessage(why))
                                                .toList()));
            }
        }
        return Ruling.PASSED;
    }

    private static boolean mayHaveKeysOf(Asked asked, @Nullable Principal owner) {
        Principal asking = asked.access().caller().principal();
        boolean isOwn = asking.equals(owner) && !asking.equals(Principal.ANONYMOUS);
        return isOwn
                || asked.allows(
                        CREATE_TOKENS,
                        ResourceKind.USER,
                        owner == null ? Principal.EVERYONE.toString() : owner.toString());
    }
}
