package io.taffrail.kernel.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The subject of a quota, as in Kafka: a user, a client ID, a user's client ID, or an IP address.
 * Parts that do not apply are null.
 */
public record QuotaEntity(@Nullable String user, @Nullable String clientId, @Nullable String ip)
        implements Comparable<QuotaEntity> {

    private static final int CLIENT_ID_KEPT = 128;

    /** Used in place of a name: the default for all without a quota of their own. */
    public static final String DEFAULT = "";

    /** The quota for a client, from the most specific entity that has one; null if none does. */
    static @Nullable QuotaLimit mostSpecific(
            Map<QuotaEntity, ? extends Map<String, Double>> quotas,
            String user,
            String clientId,
            String key) {
        for (QuotaEntity entity : inPrecedenceOrder(user, clientId)) {
            Map<String, Double> own = quotas.get(entity);
            Double value = own == null ? null : own.get(key);
            if (value != null) {
                var sharers =
                        new QuotaEntity(
                                entity.user == null ? null : user,
                                entity.clientId == null ? null : shortened(clientId),
                                null);
                return new QuotaLimit(sharers, value);
            }
        }
        return null;
    }

    /**
     * Limits the length, because a node keeps the ID for as long as it tracks the client's usage.
     */
    private static String shortened(String clientId) {
        return clientId.length() <= CLIENT_ID_KEPT
                ? clientId
                : clientId.substring(0, CLIENT_ID_KEPT) + "#" + clientId.hashCode();
    }

    /** The quota for an IP address, or null. */
    static @Nullable QuotaLimit ofAddress(
            Map<QuotaEntity, ? extends Map<String, Double>> quotas, String address, String key) {
        for (String ip : List.of(address, DEFAULT)) {
            Map<String, Double> own = quotas.get(new QuotaEntity(null, null, ip));
            Double value = own == null ? null : own.get(key);
            if (value != null) {
                return new QuotaLimit(new QuotaEntity(null, null, address), value);
            }
        }
        return null;
    }

    private static List<QuotaEntity> inPrecedenceOrder(String user, String clientId) {
        var entities = new ArrayList<QuotaEntity>();
        for (String userPart : List.of(user, DEFAULT)) {
            entities.add(new QuotaEntity(userPart, clientId, null));
            entities.add(new QuotaEntity(userPart, DEFAULT, null));
            entities.add(new QuotaEntity(userPart, null, null));
        }
        entities.add(new QuotaEntity(null, clientId, null));
        entities.add(new QuotaEntity(null, DEFAULT, null));
        return entities;
    }

    @Override
    public int compareTo(QuotaEntity other) {
        return sortText().compareTo(other.sortText());
    }

    /** The notation of {@code kafka-configs}. */
    @Override
    public String toString() {
        var words = new ArrayList<String>();
        name(words, "user", user);
        name(words, "client-id", clientId);
        name(words, "ip", ip);
        return String.join(", ", words);
    }

    private static void name(List<String> words, String type, @Nullable String name) {
        if (name != null) {
            words.add(type + " " + (name.equals(DEFAULT) ? "<default>" : name));
        }
    }

    private String sortText() {
        return part(user) + part(clientId) + part(ip);
    }

    private static String part(@Nullable String name) {
        return name == null ? "\0" : "\1" + name + "\0";
    }
}
