package io.taffrail.protocol.api;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AclFilter;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.ScramCredential;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Describes users, ACLs and quotas. Needs only the metadata, so any node can do it. Deterministic,
 * without I/O.
 */
public final class AccessDescriptions {

    private AccessDescriptions() {}

    public static DescribeAclsResponseData acls(
            DescribeAclsRequestData request, AccessImage access) {
        AclFilter filter;
        try {
            filter = AclMessages.filter(request);
        } catch (IllegalArgumentException invalid) {
            return new DescribeAclsResponseData()
                    .setErrorCode(Errors.INVALID_REQUEST.code())
                    .setErrorMessage(invalid.getMessage());
        }
        return new DescribeAclsResponseData()
                .setResources(
                        AclMessages.resources(
                                access.acls().stream().filter(filter::matches).toList()));
    }

    /** Lists each user's mechanisms, but nothing from which a password could be guessed. */
    public static DescribeUserScramCredentialsResponseData users(
            DescribeUserScramCredentialsRequestData request, AccessImage access) {
        var response = new DescribeUserScramCredentialsResponseData();
        List<UserName> requested = request.users();
        if (requested == null || requested.isEmpty()) {
            access.users().forEach(user -> response.results().add(user(user, access)));
            return response;
        }
        Set<String> seen = new LinkedHashSet<>();
        Set<String> repeated = new HashSet<>();
        for (UserName user : requested) {
            if (!seen.add(user.name())) {
                repeated.add(user.name());
            }
        }
        for (String user : seen) {
            response.results()
                    .add(
                            repeated.contains(user)
                                    ? errorResult(
                                            user,
                                            Errors.DUPLICATE_RESOURCE,
                                            "user '" + user + "' is listed more than once")
                                    : user(user, access));
        }
        return response;
    }

    private static DescribeUserScramCredentialsResult user(String user, AccessImage access) {
        Collection<ScramCredential> credentials = access.credentials(user).values();
        if (credentials.isEmpty()) {
            return errorResult(
                    user, Errors.RESOURCE_NOT_FOUND, "user '" + user + "' has no password");
        }
        return new DescribeUserScramCredentialsResult()
                .setUser(user)
                .setCredentialInfos(
                        credentials.stream()
                                .map(credential ->
                                        new CredentialInfo()
                                                .setMechanism(
                                                        ScramMechanism.fromMechanismName(
                                                                        credential.mechanism())
                                                                .type())
                                                .setIterations(credential.iterations()))
                                .toList());
    }

    private static DescribeUserScramCredentialsResult errorResult(
            String user, Errors error, String message) {
        return new DescribeUserScramCredentialsResult()
                .setUser(user)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    public static DescribeClientQuotasResponseData quotas(
            DescribeClientQuotasRequestData request, AccessImage access) {
        QuotaFilter filter;
        try {
            filter = QuotaFilter.of(request);
        } catch (IllegalArgumentException invalid) {
            return new DescribeClientQuotasResponseData()
                    .setErrorCode(Errors.INVALID_REQUEST.code())
                    .setErrorMessage(invalid.getMessage())
                    .setEntries(null);
        }
        var entries = new ArrayList<EntryData>();
        access.quotas()
                .forEach((entity, values) -> {
                    if (filter.selects(entity)) {
                        entries.add(entry(entity, values));
                    }
                });
        return new DescribeClientQuotasResponseData().setEntries(entries);
    }

    private static EntryData entry(QuotaEntity entity, Map<String, Double> values) {
        return new EntryData()
                .setEntity(QuotaMessages.described(entity))
                .setValues(
                        values.entrySet().stream()
                                .map(value ->
                                        new ValueData()
                                                .setKey(value.getKey())
                                                .setValue(value.getValue()))
                                .toList());
    }

    /**
     * Selects quota entities by their components.
     *
     * @param isStrict whether to exclude entities that have additional components
     */
    private record QuotaFilter(Map<String, Part> parts, boolean isStrict) {

        private static final byte EXACT = 0;
        private static final byte DEFAULT = 1;
        private static final byte SPECIFIED = 2;

        /**
         * @param name null matches any name
         */
        private record Part(@Nullable String name) {}

        static QuotaFilter of(DescribeClientQuotasRequestData request) {
            Map<String, Part> parts = new HashMap<>();
            for (ComponentData component : request.components()) {
                String type = QuotaMessages.knownType(component.entityType());
                if (parts.put(type, part(component)) != null) {
                    throw new IllegalArgumentException(
                            "entity type '"
                                    + type
                                    + "' is listed more than once: remove the duplicate");
                }
            }
            if (parts.containsKey(QuotaMessages.IP) && parts.size() > 1) {
                throw new IllegalArgumentException(
                        "IP quotas cannot be combined with user or client id quotas: request them separately");
            }
            return new QuotaFilter(parts, request.strict());
        }

        private static Part part(ComponentData component) {
            return switch (component.matchType()) {
                case EXACT -> {
                    if (component.match() == null) {
                        throw new IllegalArgumentException(
                                "the exact-match filter for '"
                                        + component.entityType()
                                        + "' requires a name");
                    }
                    yield new Part(component.match());
                }
                case DEFAULT -> new Part(QuotaEntity.DEFAULT);
                case SPECIFIED -> new Part(null);
                default ->
                        throw new IllegalArgumentException(
                                "invalid match type %d: use %d (exact), %d (default) or %d (any)"
                                        .formatted(
                                                component.matchType(), EXACT, DEFAULT, SPECIFIED));
            };
        }

        boolean selects(QuotaEntity entity) {
            Map<String, String> present = QuotaMessages.parts(entity);
            boolean hasAll =
                    parts.entrySet().stream()
                            .allMatch(wanted -> {
                                String name = present.get(wanted.getKey());
                                String exact = wanted.getValue().name();
                                return name != null && (exact == null || exact.equals(name));
                            });
            return hasAll && (!isStrict || present.size() == parts.size());
        }
    }
}
