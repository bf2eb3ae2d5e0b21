package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.CREATE_TOKENS;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.WRITE;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.CredentialPermissions;
import io.taffrail.kernel.access.HistoryPermissions;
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
import io.taffrail.protocol.wire.PartitionStatusRequest;
import io.taffrail.protocol.wire.PartitionStatusResponse;
import io.taffrail.protocol.wire.StrayLogsRequest;
import io.taffrail.protocol.wire.StrayLogsResponse;
import java.util.ArrayList;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Authorization rules that Kafka does not have, modelled on the closest Kafka equivalents. */
final class ExtensionApiRules {

    private ExtensionApiRules() {}

    static AuthorizationResult history(AuthorizationContext context) {
        Errors denied = Errors.CLUSTER_AUTHORIZATION_FAILED;
        if (!context.access().allowsOnCluster(DESCRIBE)) {
            return new AuthorizationResult.Rejected(
                    HistoryResponse.error(denied.code(), denied.message()));
        }

        return AuthorizationResult.filtered(
                HistoryResponse.class,
                all -> all.errorCode() != 0 ? all : visible(all, context.access()));
    }

    private static HistoryResponse visible(HistoryResponse all, Access access) {
        var lines = new ArrayList<>(all.lines());
        lines.removeIf(line ->
                !HistoryPermissions.maySee(access, line.resourceType(), line.resourceName()));
        return HistoryResponse.of(lines);
    }

    static AuthorizationResult partitionStatus(AuthorizationContext context) {
        var request = context.request(PartitionStatusRequest.class);
        return context.allowsTopic(DESCRIBE, request.topic())
                ? AuthorizationResult.ALLOWED
                : new AuthorizationResult.Rejected(
                        PartitionStatusResponse.error(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
    }

    /** The same permission as Produce. */
    static AuthorizationResult appendIf(AuthorizationContext context) {
        var request = context.request(AppendIfRequest.class);
        // Without a node secret, only CLUSTER_ACTION identifies a gateway that registers a schema.
        boolean isRegistration =
                request.topic().equals(StateTopics.SCHEMAS)
                        && context.access().allowsOnCluster(Operation.CLUSTER_ACTION);
        return isRegistration || context.allowsTopic(WRITE, request.topic())
                ? AuthorizationResult.ALLOWED
                : new AuthorizationResult.Rejected(
                        AppendIfResponse.error(
                                Errors.TOPIC_AUTHORIZATION_FAILED.code(),
                                context.denialMessage(WRITE, ResourceKind.TOPIC, request.topic())));
    }

    /** A request for one topic requires only DESCRIBE on that topic. */
    static AuthorizationResult brokerCompaction(AuthorizationContext context) {
        String topic = context.request(BrokerCompactionRequest.class).topic();
        boolean mayDescribe =
                topic == null
                        ? context.access().allowsOnCluster(DESCRIBE)
                        : context.allowsTopic(DESCRIBE, topic);
        return mayDescribe ? AuthorizationResult.ALLOWED : new AuthorizationResult.Rejected(null);
    }

    /** Listing is authorized like DescribeLogDirs, and changes like AlterReplicaLogDirs. */
    static AuthorizationResult strayLogs(AuthorizationContext context) {
        Operation needed =
                context.request(StrayLogsRequest.class).isChange() ? Operation.ALTER : DESCRIBE;
        return context.access().allowsOnCluster(needed)
                ? AuthorizationResult.ALLOWED
                : new AuthorizationResult.Rejected(
                        StrayLogsResponse.error(Errors.CLUSTER_AUTHORIZATION_FAILED.code(), null));
    }

    /**
     * As with Kafka's delegation tokens, users manage their own keys, and need CREATE_TOKENS on
     * another user to manage that user's keys.
     */
    static AuthorizationResult changeApiKey(AuthorizationContext context) {
        var request = context.request(ChangeApiKeyRequest.class);
        ApiKey key =
                request.key() == null
                        ? context.image().access().apiKeys().get(request.id())
                        : request.key();
        boolean mayHave = mayHaveKeysOf(context, key == null ? null : Principal.user(key.user()));
        if (mayHave
                && key != null
                && request.key() != null
                && !context.access().covers(key.user())) {
            return new AuthorizationResult.Rejected(
                    new ChangeApiKeyResponse(
                            Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED.code(),
                            CredentialPermissions.keyRejection(context.access(), key.user())));
        }
        return mayHave
                ? AuthorizationResult.ALLOWED
                : new AuthorizationResult.Rejected(
                        new ChangeApiKeyResponse(
                                Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED.code(),
                                key == null
                                        ? "you have no API key " + request.id()
                                        : context.denialMessage(
                                                CREATE_TOKENS,
                                                ResourceKind.USER,
                                                Principal.user(key.user()).toString())));
    }

    /**
     * As in Kafka, except that a caller cannot gain permissions by setting another user's password.
     */
    static AuthorizationResult changePasswords(AuthorizationContext context) {
        if (!context.access().allowsOnCluster(Operation.ALTER)) {
            return context.reject(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
        var request = context.request(AlterUserScramCredentialsRequestData.class);
        var users = new TreeSet<String>();
        request.deletions().forEach(each -> users.add(each.name()));
        request.upsertions().forEach(each -> users.add(each.name()));
        for (String user : users) {
            String why = CredentialPermissions.passwordRejection(context.access(), user);
            if (why != null) {

                return rejectAll(users, why);
            }
        }
        return AuthorizationResult.ALLOWED;
    }

    /** A backup has all records and credentials, and a restore can create any credential. */
    static ApiRule superUser(BiFunction<Short, String, ApiMessage> rejection) {
        return context ->
                context.access().isUnlimited()
                        ? AuthorizationResult.ALLOWED
                        : new AuthorizationResult.Rejected(
                                rejection.apply(
                                        Errors.CLUSTER_AUTHORIZATION_FAILED.code(),
                                        "%s is not authorized to back up, restore or mirror into the cluster: use one of its super.users"
                                                .formatted(context.access().caller().principal())));
    }

    private static AuthorizationResult rejectAll(Set<String> users, String why) {
        var response = new AlterUserScramCredentialsResponseData();
        for (String user : users) {
            response.results()
                    .add(
                            new AlterUserScramCredentialsResult()
                                    .setUser(user)
                                    .setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                                    .setErrorMessage(why));
        }
        return new AuthorizationResult.Rejected(response);
    }

    private static boolean mayHaveKeysOf(AuthorizationContext context, @Nullable Principal owner) {
        Principal caller = context.access().caller().principal();
        boolean isOwn = caller.equals(owner) && !caller.equals(Principal.ANONYMOUS);
        return isOwn
                || context.allows(
                        CREATE_TOKENS,
                        ResourceKind.USER,
                        owner == null ? Principal.EVERYONE.toString() : owner.toString());
    }
}
