package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.AccessAdmin.User;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.api.AccessDescriptions;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;

/**
 * Manages user passwords. They are salted and hashed before they leave this gateway, as in Kafka's
 * own tools.
 */
final class WirePasswords {

    private static final List<ScramMechanism> MECHANISMS =
            List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);

    /** Twice the minimum of RFC 7677. Each iteration also costs the authenticating client. */
    private static final int ITERATIONS = 8192;

    private final NodeRequests requests;
    private final ControllerCalls controller;

    WirePasswords(NodeRequests requests, ControllerCalls controller) {
        this.requests = requests;
        this.controller = controller;
    }

    CompletableFuture<CallResult<List<User>>> users() {
        return requests.handleLocally(
                        new DescribeUserScramCredentialsRequestData().setUsers(null),
                        DescribeUserScramCredentialsResponseData.class,
                        request ->
                                AccessDescriptions.users(
                                        (DescribeUserScramCredentialsRequestData) request,
                                        requests.image().access()))
                .thenApply(response ->
                        CallErrors.isError(response.errorCode())
                                ? CallErrors.of(
                                        response.errorCode(), response.errorMessage(), "the users")
                                : CallResult.of(
                                        response.results().stream()
                                                .map(WirePasswords::user)
                                                .toList()));
    }

    private static User user(DescribeUserScramCredentialsResult result) {
        return new User(
                result.user(),
                result.credentialInfos().stream()
                        .map(info -> ScramMechanism.fromType(info.mechanism()).mechanismName())
                        .toList());
    }

    CompletableFuture<CallResult<Done>> set(String user, String password) {
        var upsertions = new ArrayList<ScramCredentialUpsertion>();
        try {
            for (ScramMechanism mechanism : MECHANISMS) {
                var formatter = new ScramFormatter(internal(mechanism));
                byte[] salt = formatter.secureRandomBytes();
                upsertions.add(
                        new ScramCredentialUpsertion()
                                .setName(user)
                                .setMechanism(mechanism.type())
                                .setIterations(ITERATIONS)
                                .setSalt(salt)
                                .setSaltedPassword(
                                        formatter.saltedPassword(password, salt, ITERATIONS)));
            }
        } catch (GeneralSecurityException unusable) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.UNACCEPTABLE_CREDENTIAL,
                            "the password of " + user + " cannot be hashed: choose another"));
        }
        return send(new AlterUserScramCredentialsRequestData().setUpsertions(upsertions), user);
    }

    CompletableFuture<CallResult<Done>> delete(String user) {
        List<ScramCredentialDeletion> deletions =
                requests.image().access().credentials(user).keySet().stream()
                        .map(mechanism ->
                                new ScramCredentialDeletion()
                                        .setName(user)
                                        .setMechanism(
                                                ScramMechanism.fromMechanismName(mechanism).type()))
                        .toList();
        return deletions.isEmpty()
                ? CompletableFuture.completedFuture(
                        CallResult.failure(
                                ErrorCode.RESOURCE_NOT_FOUND, "user " + user + " has no password"))
                : send(new AlterUserScramCredentialsRequestData().setDeletions(deletions), user);
    }

    private CompletableFuture<CallResult<Done>> send(
            AlterUserScramCredentialsRequestData request, String user) {
        return controller.send(
                request,
                AlterUserScramCredentialsResponseData.class,
                response -> {
                    var result = response.results().getFirst();
                    return ControllerCalls.done(
                            result.errorCode(), result.errorMessage(), "the password of " + user);
                });
    }

    private static org.apache.kafka.common.security.scram.internals.ScramMechanism internal(
            ScramMechanism mechanism) {
        return org.apache.kafka.common.security.scram.internals.ScramMechanism.forMechanismName(
                mechanism.mechanismName());
    }
}
