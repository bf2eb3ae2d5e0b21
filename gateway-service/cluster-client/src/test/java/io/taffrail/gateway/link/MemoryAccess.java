package io.taffrail.gateway.link;

import io.taffrail.gateway.link.ClusterAdmin.Done;
import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.AccessChange.Audit;
import io.taffrail.kernel.access.AccessChange.ChangeWebhook;
import io.taffrail.kernel.access.AccessChange.CreateKey;
import io.taffrail.kernel.access.AccessChange.CreateTokenSecret;
import io.taffrail.kernel.access.AccessChange.DeleteUser;
import io.taffrail.kernel.access.AccessChange.KeyUsed;
import io.taffrail.kernel.access.AccessChange.SetMembership;
import io.taffrail.kernel.access.AccessChange.SignOut;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Account;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.AclFilter;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataEvent.AccountChanged;
import io.taffrail.kernel.metadata.MetadataEvent.AclAdded;
import io.taffrail.kernel.metadata.MetadataEvent.AclRemoved;
import io.taffrail.kernel.metadata.MetadataEvent.ApiKeyChanged;
import io.taffrail.kernel.metadata.MetadataEvent.Audited;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import io.taffrail.kernel.metadata.MetadataEvent.QuotaChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TokenSecretChanged;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Users, ACLs, quotas and API keys in the metadata of an in-memory cluster. */
public final class MemoryAccess implements AccessAdmin {

    private static final String MECHANISM = "SCRAM-SHA-256";

    private final MemoryCluster cluster;
    private final Random random = new Random(1);

    public MemoryAccess(MemoryCluster cluster) {
        this.cluster = cluster;
    }

    private AccessImage access() {
        return cluster.image().access();
    }

    @Override
    public CompletableFuture<CallResult<List<Acl>>> acls(AclFilter filter) {
        return given(access().acls().stream().filter(filter::matches).toList());
    }

    @Override
    public CompletableFuture<CallResult<Done>> addAcls(List<Acl> acls) {
        acls.forEach(acl -> cluster.apply(new AclAdded(acl)));
        return given(Done.DONE);
    }

    @Override
    public CompletableFuture<CallResult<List<Acl>>> removeAcls(AclFilter filter) {
        List<Acl> gone = access().acls().stream().filter(filter::matches).toList();
        gone.forEach(acl -> cluster.apply(new AclRemoved(acl)));
        return given(gone);
    }

    @Override
    public CompletableFuture<CallResult<List<User>>> users() {
        return given(
                access().users().stream()
                        .map(user ->
                                new User(user, List.copyOf(access().credentials(user).keySet())))
                        .toList());
    }

    /** The password itself is the stored key, so that tests can see it. */
    @Override
    public CompletableFuture<CallResult<Done>> setPassword(String user, String password) {
        cluster.apply(
                new CredentialChanged(
                        user,
                        MECHANISM,
                        new ScramCredential(MECHANISM, "", password, password, 4096)));
        return given(Done.DONE);
    }

    @Override
    public CompletableFuture<CallResult<Done>> deletePassword(String user) {
        if (access().credentials(user).isEmpty()) {
            return rejected("user " + user + " has no password");
        }
        List.copyOf(access().credentials(user).keySet())
                .forEach(mechanism -> cluster.apply(new CredentialChanged(user, mechanism, null)));
        return given(Done.DONE);
    }

    @Override
    public CompletableFuture<CallResult<Map<QuotaEntity, Map<String, Double>>>> quotas() {
        Map<QuotaEntity, Map<String, Double>> quotas = new TreeMap<>();
        access().quotas().forEach((entity, values) -> quotas.put(entity, Map.copyOf(values)));
        return given(quotas);
    }

    @Override
    public CompletableFuture<CallResult<Done>> setQuotas(
            QuotaEntity entity, Map<String, @Nullable Double> values, boolean validateOnly) {
        if (validateOnly) {
            return CompletableFuture.completedFuture(CallResult.of(Done.DONE));
        }
        values.forEach((key, value) -> cluster.apply(new QuotaChanged(entity, key, value)));
        return given(Done.DONE);
    }

    @Override
    public CompletableFuture<CallResult<List<ApiKey>>> keys(@Nullable String user) {
        List<ApiKey> keys = new ArrayList<>(access().apiKeys().values());
        keys.removeIf(key -> user != null && !user.equals(key.user()));
        return given(keys);
    }

    @Override
    public CompletableFuture<CallResult<KeyText>> createKey(
            String user, long expiresMs, String label, Origin origin) {
        KeyText text = KeyText.generate(random);
        cluster.apply(
                new ApiKeyChanged(
                        text.id(), text.toStored(user, 0, expiresMs).with(label, origin)));
        return given(text);
    }

    @Override
    public CompletableFuture<CallResult<Done>> deleteKey(String id) {
        if (!access().apiKeys().containsKey(id)) {
            return rejected("there is no key " + id);
        }
        cluster.apply(new ApiKeyChanged(id, null));
        return given(Done.DONE);
    }

    /** Without the controller's cascades. */
    @Override
    public CompletableFuture<CallResult<Done>> change(AccessChange change) {
        switch (change) {
            case CreateKey(ApiKey key) -> cluster.apply(new ApiKeyChanged(key.id(), key));
            case DeleteUser c -> deletePassword(c.user());
            case SetMembership c ->
                    cluster.apply(
                            new AccountChanged(
                                    c.user(),
                                    new Account(
                                            c.isMember() ? Set.of(c.group()) : Set.of(),
                                            0,
                                            Map.of())));
            case SignOut c ->
                    cluster.apply(
                            new AccountChanged(
                                    c.user(),
                                    new Account(Set.of(), 0, Map.of(c.session(), c.expiresMs()))));
            case CreateTokenSecret(String secret) -> cluster.apply(new TokenSecretChanged(secret));
            case Audit audit -> cluster.apply(new Audited(audit));
            case ChangeWebhook c -> cluster.apply(new WebhookChanged(c.id(), c.webhook()));
            case KeyUsed _ -> {}
        }
        return given(Done.DONE);
    }

    private static <T> CompletableFuture<CallResult<T>> given(T value) {
        return CompletableFuture.completedFuture(CallResult.of(value));
    }

    private static <T> CompletableFuture<CallResult<T>> rejected(String message) {
        return CompletableFuture.completedFuture(
                CallResult.failure(ErrorCode.RESOURCE_NOT_FOUND, message));
    }
}
