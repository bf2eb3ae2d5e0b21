package io.taffrail.kernel.access;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/** The committed credentials, API keys, webhooks, ACLs and quotas of the cluster. Immutable. */
public final class AccessImage {

    public static final AccessImage EMPTY = empty();

    /** Used until a node has the metadata, when it cannot yet tell that a credential is invalid. */
    public static final AccessImage UNKNOWN = empty();

    private final TreePMap<ResourcePattern, PVector<Acl>> acls;
    private final TreePMap<String, TreePMap<String, ScramCredential>> credentials;
    private final TreePMap<QuotaEntity, TreePMap<String, Double>> quotas;
    private final TreePMap<String, ApiKey> apiKeys;
    private final TreePMap<String, Account> accounts;
    private final TreePMap<Webhook.Id, Webhook> webhooks;
    private final TreePMap<InboundEndpoint.Id, InboundEndpoint> inbound;
    private final TreePMap<String, GroupList> groupLists;
    private final @Nullable String tokenSecret;

    private AccessImage(
            TreePMap<ResourcePattern, PVector<Acl>> acls,
            TreePMap<String, TreePMap<String, ScramCredential>> credentials,
            TreePMap<QuotaEntity, TreePMap<String, Double>> quotas,
            TreePMap<String, ApiKey> apiKeys,
            TreePMap<String, Account> accounts,
            TreePMap<Webhook.Id, Webhook> webhooks,
            TreePMap<InboundEndpoint.Id, InboundEndpoint> inbound,
            TreePMap<String, GroupList> groupLists,
            @Nullable String tokenSecret) {
        this.acls = acls;
        this.credentials = credentials;
        this.quotas = quotas;
        this.apiKeys = apiKeys;
        this.accounts = accounts;
        this.webhooks = webhooks;
        this.inbound = inbound;
        this.groupLists = groupLists;
        this.tokenSecret = tokenSecret;
    }

    private static AccessImage empty() {
        return new AccessImage(
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                null);
    }

    public Map<String, Account> accounts() {
        return accounts;
    }

    public Account account(String user) {
        return accounts.getOrDefault(user, Account.NONE);
    }

    /**
     * The secret with which gateways without a node secret sign tokens, or null until one of them
     * needs it.
     */
    public @Nullable String tokenSecret() {
        return tokenSecret;
    }

    public AccessImage withAccount(String user, Account account) {
        return new AccessImage(
                acls,
                credentials,
                quotas,
                apiKeys,
                account.equals(Account.NONE) ? accounts.minus(user) : accounts.plus(user, account),
                webhooks,
                inbound,
                groupLists,
                tokenSecret);
    }

    public AccessImage withTokenSecret(@Nullable String secret) {
        return new AccessImage(
                acls,
                credentials,
                quotas,
                apiKeys,
                accounts,
                webhooks,
                inbound,
                groupLists,
                secret);
    }

    /** The groups of sessions and tokens, by {@link GroupList#id}. */
    public Map<String, GroupList> groupLists() {
        return groupLists;
    }

    /**
     * @param list null deletes it
     */
    public AccessImage withGroupList(String id, @Nullable GroupList list) {
        return new AccessImage(
                acls,
                credentials,
                quotas,
                apiKeys,
                accounts,
                webhooks,
                inbound,
                list == null ? groupLists.minus(id) : groupLists.plus(id, list),
                tokenSecret);
    }

    /** All webhooks, by topic and name. */
    public Map<Webhook.Id, Webhook> webhooks() {
        return webhooks;
    }

    /** Why the group's progress in the topic cannot be deleted, or null. */
    public @Nullable Rejection queueDeletionRejection(String topic, String group) {
        var id = new Webhook.Id(topic, group.substring(group.lastIndexOf(':') + 1));
        return id.group().equals(group) && webhooks.containsKey(id)
                ? new Rejection(
                        ErrorCode.NON_EMPTY_GROUP,
                        "group %s belongs to %s, which would send all records again: delete the webhook instead"
                                .formatted(group, id))
                : null;
    }

    /**
     * @param webhook null deletes it
     */
    public AccessImage withWebhook(Webhook.Id id, @Nullable Webhook webhook) {
        return new AccessImage(
                acls,
                credentials,
                quotas,
                apiKeys,
                accounts,
                webhook == null ? webhooks.minus(id) : webhooks.plus(id, webhook),
                inbound,
                groupLists,
                tokenSecret);
    }

    /** All inbound endpoints, by topic and name. */
    public Map<InboundEndpoint.Id, InboundEndpoint> inbound() {
        return inbound;
    }

    /**
     * @param endpoint null deletes it
     */
    public AccessImage withInbound(InboundEndpoint.Id id, @Nullable InboundEndpoint endpoint) {
        return new AccessImage(
                acls,
                credentials,
                quotas,
                apiKeys,
                accounts,
                webhooks,
                endpoint == null ? inbound.minus(id) : inbound.plus(id, endpoint),
                groupLists,
                tokenSecret);
    }

    /** Whether there are no users, ACLs, quotas and keys. */
    public boolean isEmpty() {
        return acls.isEmpty() && credentials.isEmpty() && quotas.isEmpty() && apiKeys.isEmpty();
    }

    /** All ACLs, ordered by resource pattern. */
    public List<Acl> acls() {
        return acls.values().stream().flatMap(Collection::stream).toList();
    }

    /** All ACLs that apply to the named resource, including wildcard and prefix patterns. */
    List<Acl> aclsFor(ResourceKind kind, String name) {
        var found = new ArrayList<Acl>();
        addTo(found, ResourcePattern.literal(kind, name));
        addTo(found, ResourcePattern.literal(kind, ResourcePattern.ANY));
        for (int length = 1; length <= name.length(); length++) {
            addTo(found, ResourcePattern.prefix(kind, name.substring(0, length)));
        }
        return found;
    }

    private void addTo(List<Acl> found, ResourcePattern resource) {
        PVector<Acl> own = acls.get(resource);
        if (own != null) {
            found.addAll(own);
        }
    }

    /** The names of the users who have a password. */
    public Collection<String> users() {
        return credentials.keySet();
    }

    /** The user's credentials by mechanism, or empty if the user has no password. */
    public Map<String, ScramCredential> credentials(String user) {
        return Objects.requireNonNullElse(credentials.get(user), TreePMap.empty());
    }

    public Map<QuotaEntity, ? extends Map<String, Double>> quotas() {
        return quotas;
    }

    /** The value of the quota that applies to a client of that user, or null if there is none. */
    public @Nullable Double quota(String user, String clientId, String key) {
        QuotaLimit limit =
                quotas.isEmpty() ? null : QuotaEntity.mostSpecific(quotas, user, clientId, key);
        return limit == null ? null : limit.value();
    }

    /** The quota that applies to a client of that user, or null if there is none. */
    public @Nullable QuotaLimit limit(String user, String clientId, QuotaKey key) {
        return quotas.isEmpty()
                ? null
                : QuotaEntity.mostSpecific(quotas, user, clientId, key.wireName());
    }

    /** The quota that applies to an address, or null if there is none. */
    public @Nullable QuotaLimit limit(String address, QuotaKey key) {
        return quotas.isEmpty() ? null : QuotaEntity.ofAddress(quotas, address, key.wireName());
    }

    /** All keys by their ids. */
    public Map<String, ApiKey> apiKeys() {
        return apiKeys;
    }

    public AccessImage with(Acl acl) {
        PVector<Acl> own =
                Objects.requireNonNullElse(acls.get(acl.resource()), TreePVector.empty());
        return own.contains(acl) ? this : withAcls(acls.plus(acl.resource(), own.plus(acl)));
    }

    public AccessImage without(Acl acl) {
        PVector<Acl> own = acls.get(acl.resource());
        if (own == null) {
            return this;
        }
        PVector<Acl> left = own.minus(acl);
        return withAcls(
                left.isEmpty() ? acls.minus(acl.resource()) : acls.plus(acl.resource(), left));
    }

    private AccessImage withAcls(TreePMap<ResourcePattern, PVector<Acl>> changed) {
        return new AccessImage(
                changed,
                credentials,
                quotas,
                apiKeys,
                accounts,
                webhooks,
                inbound,
                groupLists,
                tokenSecret);
    }

    /**
     * @param credential null deletes it
     */
    public AccessImage with(String user, String mechanism, @Nullable ScramCredential credential) {
        return new AccessImage(
                acls,
                changed(credentials, user, mechanism, credential),
                quotas,
                apiKeys,
                accounts,
                webhooks,
                inbound,
                groupLists,
                tokenSecret);
    }

    /**
     * @param value null deletes it
     */
    public AccessImage with(QuotaEntity entity, String key, @Nullable Double value) {
        return new AccessImage(
                acls,
                credentials,
                changed(quotas, entity, key, value),
                apiKeys,
                accounts,
                webhooks,
                inbound,
                groupLists,
                tokenSecret);
    }

    /**
     * @param key null deletes it
     */
    public AccessImage with(String keyId, @Nullable ApiKey key) {
        return new AccessImage(
                acls,
                credentials,
                quotas,
                key == null ? apiKeys.minus(keyId) : apiKeys.plus(keyId, key),
                accounts,
                webhooks,
                inbound,
                groupLists,
                tokenSecret);
    }

    private static <K extends Comparable<? super K>, V> TreePMap<K, TreePMap<String, V>> changed(
            TreePMap<K, TreePMap<String, V>> all, K owner, String name, @Nullable V value) {
        TreePMap<String, V> before =
                Objects.requireNonNullElse(all.get(owner), TreePMap.<String, V>empty());
        TreePMap<String, V> after = value == null ? before.minus(name) : before.plus(name, value);
        return after.isEmpty() ? all.minus(owner) : all.plus(owner, after);
    }
}
