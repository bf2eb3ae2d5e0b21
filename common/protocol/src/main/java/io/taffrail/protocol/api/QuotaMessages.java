package io.taffrail.protocol.api;

import io.taffrail.kernel.access.QuotaEntity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.jspecify.annotations.Nullable;

/**
 * Converts quota entities to and from Kafka's messages, which list types and names, with a null
 * name for the default.
 */
public final class QuotaMessages {

    static final String USER = "user";
    static final String CLIENT_ID = "client-id";
    static final String IP = "ip";

    private QuotaMessages() {}

    /** The entity's names by entity type. */
    static Map<String, String> parts(QuotaEntity entity) {
        Map<String, String> parts = new TreeMap<>();
        put(parts, USER, entity.user());
        put(parts, CLIENT_ID, entity.clientId());
        put(parts, IP, entity.ip());
        return parts;
    }

    private static void put(Map<String, String> parts, String type, @Nullable String name) {
        if (name != null) {
            parts.put(type, name);
        }
    }

    /**
     * @throws IllegalArgumentException for an unknown entity type
     */
    static String knownType(String type) {
        if (!type.equals(USER) && !type.equals(CLIENT_ID) && !type.equals(IP)) {
            throw new IllegalArgumentException(
                    "unknown quota entity type '%s': use %s, %s or %s"
                            .formatted(type, USER, CLIENT_ID, IP));
        }
        return type;
    }

    static List<DescribeClientQuotasResponseData.EntityData> described(QuotaEntity entity) {
        return parts(entity).entrySet().stream()
                .map(part ->
                        new DescribeClientQuotasResponseData.EntityData()
                                .setEntityType(part.getKey())
                                .setEntityName(onWire(part.getValue())))
                .toList();
    }

    public static QuotaEntity entity(List<DescribeClientQuotasResponseData.EntityData> parts) {
        Map<String, String> names = new TreeMap<>();
        parts.forEach(part -> names.put(part.entityType(), fromWire(part.entityName())));
        return new QuotaEntity(names.get(USER), names.get(CLIENT_ID), names.get(IP));
    }

    /**
     * @throws IllegalArgumentException if an entity type is unknown or repeated
     */
    public static QuotaEntity altered(List<AlterClientQuotasRequestData.EntityData> parts) {
        Map<String, String> names = new TreeMap<>();
        for (var part : parts) {
            String type = knownType(part.entityType());
            if (names.put(type, fromWire(part.entityName())) != null) {
                throw new IllegalArgumentException(
                        "entity type '"
                                + type
                                + "' is listed more than once: remove the duplicate");
            }
        }
        return new QuotaEntity(names.get(USER), names.get(CLIENT_ID), names.get(IP));
    }

    public static List<AlterClientQuotasRequestData.EntityData> altering(QuotaEntity entity) {
        return parts(entity).entrySet().stream()
                .map(part ->
                        new AlterClientQuotasRequestData.EntityData()
                                .setEntityType(part.getKey())
                                .setEntityName(onWire(part.getValue())))
                .toList();
    }

    /** Copies the entity of a request into the response. */
    public static List<AlterClientQuotasResponseData.EntityData> repeated(
            List<AlterClientQuotasRequestData.EntityData> parts) {
        return parts.stream()
                .map(part ->
                        new AlterClientQuotasResponseData.EntityData()
                                .setEntityType(part.entityType())
                                .setEntityName(part.entityName()))
                .toList();
    }

    private static @Nullable String onWire(String name) {
        return name.equals(QuotaEntity.DEFAULT) ? null : name;
    }

    private static String fromWire(@Nullable String name) {
        return name == null ? QuotaEntity.DEFAULT : name;
    }
}
