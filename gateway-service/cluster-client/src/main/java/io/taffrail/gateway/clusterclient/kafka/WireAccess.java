package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.AccessAdmin;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.AclFilter;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.api.AccessDescriptions;
import io.taffrail.protocol.api.AclMessages;
import io.taffrail.protocol.api.QuotaMessages;
import io.taffrail.protocol.wire.ChangeAccessRequest;
import io.taffrail.protocol.wire.ChangeApiKeyRequest;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Manages users and permissions. Reads use this gateway's metadata, and changes are sent to the
 * active controller.
 */
final class WireAccess implements AccessAdmin {

    private final NodeRequests requests;
    private final ControllerCalls controller;
    private final WirePasswords passwords;
    private final Supplier<AccessRules> rules;
    private final SecureRandom random = new SecureRandom();

    /**
     * @param rules the access rules in effect on this gateway
     */
    WireAccess(NodeRequests requests, Supplier<AccessRules> rules) {
        this.requests = requests;
        this.controller = new ControllerCalls(requests);
        this.passwords = new WirePasswords(requests, controller);
        this.rules = rules;
    }

    /** Rejects ACL requests if there is no authorizer, as every listener does. */
    private <T> CompletableFuture<CallResult<T>> withAuthorizer(
            Supplier<CompletableFuture<CallResult<T>>> operation) {
        return rules.get().settings().areAclsOn()
                ? operation.get()
                : CompletableFuture.completedFuture(
                        CallResult.failure(
                                ErrorCode.SECURITY_DISABLED,
                                "no authorizer is configured, so all operations are allowed: set authorizer.class.name"));
    }

    @Override
    public CompletableFuture<CallResult<List<Acl>>> acls(AclFilter filter) {
        return withAuthorizer(() ->
                handleLocally(
                        AclMessages.describing(filter),
                        DescribeAclsResponseData.class,
                        request ->
                                AccessDescriptions.acls(
                                        (DescribeAclsRequestData) request,
                                        requests.image().access()),
                        response ->
                                CallErrors.isError(response.errorCode())
                                        ? CallErrors.of(
                                                response.errorCode(),
                                                response.errorMessage(),
                                                "the ACLs")
                                        : CallResult.of(AclMessages.acls(response.resources()))));
    }

    @Override
    public CompletableFuture<CallResult<Done>> addAcls(List<Acl> acls) {
        return withAuthorizer(() ->
                controller.send(
                        new CreateAclsRequestData()
                                .setCreations(acls.stream().map(AclMessages::creation).toList()),
                        CreateAclsResponseData.class,
                        response -> {
                            for (var result : response.results()) {
                                if (CallErrors.isError(result.errorCode())) {
                                    return CallErrors.of(
                                            result.errorCode(), result.errorMessage(), "an ACL");
                                }
                            }
                            return CallResult.of(Done.DONE);
                        }));
    }

    @Override
    public CompletableFuture<CallResult<List<Acl>>> removeAcls(AclFilter filter) {
        return withAuthorizer(() ->
                controller.send(
                        new DeleteAclsRequestData()
                                .setFilters(List.of(AclMessages.deleting(filter))),
                        DeleteAclsResponseData.class,
                        response -> {
                            var result = response.filterResults().getFirst();
                            return CallErrors.isError(result.errorCode())
                                    ? CallErrors.of(
                                            result.errorCode(), result.errorMessage(), "the ACLs")
                                    : CallResult.of(
                                            result.matchingAcls().stream()
                                                    .map(AclMessages::acl)
                                                    .toList());
                        }));
    }

    @Override
    public CompletableFuture<CallResult<List<User>>> users() {
        return passwords.users();
    }

    @Override
    public CompletableFuture<CallResult<Done>> setPassword(String user, String password) {
        return passwords.set(user, password);
    }

    @Override
    public CompletableFuture<CallResult<Map<QuotaEntity, Map<String, Double>>>> quotas() {
        return handleLocally(
                new DescribeClientQuotasRequestData(),
                DescribeClientQuotasResponseData.class,
                request ->
                        AccessDescriptions.quotas(
                                (DescribeClientQuotasRequestData) request,
                                requests.image().access()),
                response -> {
                    if (CallErrors.isError(response.errorCode())) {
                        return CallErrors.of(
                                response.errorCode(), response.errorMessage(), "the quotas");
                    }
                    Map<QuotaEntity, Map<String, Double>> quotas = new TreeMap<>();
                    for (var entry : response.entries()) {
                        Map<String, Double> values = new TreeMap<>();
                        entry.values().forEach(value -> values.put(value.key(), value.value()));
                        quotas.put(QuotaMessages.entity(entry.entity()), values);
                    }
                    return CallResult.of(quotas);
                });
    }

    @Override
    public CompletableFuture<CallResult<Done>> setQuotas(
            QuotaEntity entity, Map<String, @Nullable Double> values, boolean validateOnly) {
        var operations = new ArrayList<OpData>();
        values.forEach((key, value) ->
                operations.add(
                        new OpData()
                                .setKey(key)
                                .setRemove(value == null)
                                .setValue(value == null ? 0 : value)));
        var entry =
                new AlterClientQuotasRequestData.EntryData()
                        .setEntity(QuotaMessages.altering(entity))
                        .setOps(operations);
        return controller.send(
                new AlterClientQuotasRequestData()
                        .setEntries(List.of(entry))
                        .setValidateOnly(validateOnly),
                AlterClientQuotasResponseData.class,
                response -> {
                    var result = response.entries().getFirst();
                    return ControllerCalls.done(
                            result.errorCode(), result.errorMessage(), entity.toString());
                });
    }

    /** A caller who may create a key for a user may also list that user's keys. */
    @Override
    public CompletableFuture<CallResult<List<ApiKey>>> keys(@Nullable String user) {
        List<ApiKey> visible = new ArrayList<>();
        for (ApiKey key : requests.image().access().apiKeys().values()) {
            boolean matches = user == null || user.equals(key.user());
            if (matches && requests.allows(new ChangeApiKeyRequest(key.id(), null))) {
                visible.add(key);
            }
        }
        return CompletableFuture.completedFuture(CallResult.of(visible));
    }

    @Override
    public CompletableFuture<CallResult<KeyText>> createKey(
            String user, long expiresMs, String label, Origin origin) {
        KeyText text = KeyText.generate(random);
        // The controller records when it was created.
        ApiKey key = text.toStored(user, 0, expiresMs).with(label, origin);
        var created =
                key.equals(key.plain())
                        ? change(text.id(), key, "a key for " + user)
                        : change(new AccessChange.CreateKey(key));
        return created.thenApply(response -> response.map(done -> text));
    }

    @Override
    public CompletableFuture<CallResult<Done>> change(AccessChange change) {
        return controller.send(
                new ChangeAccessRequest(change),
                ChangeApiKeyResponse.class,
                response ->
                        ControllerCalls.done(
                                response.errorCode(), response.errorMessage(), "access"));
    }

    @Override
    public CompletableFuture<CallResult<Done>> deleteKey(String id) {
        return change(id, null, "key " + id);
    }

    private CompletableFuture<CallResult<Done>> change(
            String id, @Nullable ApiKey key, String what) {
        return controller.send(
                new ChangeApiKeyRequest(id, key),
                ChangeApiKeyResponse.class,
                response ->
                        ControllerCalls.done(response.errorCode(), response.errorMessage(), what));
    }

    private <R extends ApiMessage, T> CompletableFuture<CallResult<T>> handleLocally(
            ApiMessage request,
            Class<R> type,
            Function<ApiMessage, R> response,
            Function<R, CallResult<T>> read) {
        return requests.handleLocally(request, type, response).thenApply(read);
    }
}
