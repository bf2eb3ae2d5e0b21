package io.taffrail.gateway.registry.rest;

import io.taffrail.kernel.access.Operation;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.rules.RegistryException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The versions of one subject that a caller may read. Without permission on the subject, those are
 * the versions that the caller's own schemas refer to, because a deserializer fetches them.
 */
final class ReadableVersions {

    private final RegistryRequest request;
    private final RegistryImage image;
    private final String subject;
    private final boolean hasAll;

    ReadableVersions(RegistryRequest request, RegistryImage image, String subject) {
        this.request = request;
        this.image = image;
        this.subject = subject;
        this.hasAll = RegistryPermissions.allows(request, Operation.DESCRIBE, subject);
    }

    boolean hasAny() {
        return hasAll || isAnyReferenced(image.versions(subject).values());
    }

    boolean includes(@Nullable RegisteredSchema version) {
        return hasAll || (version != null && isAnyReferenced(List.of(version)));
    }

    /**
     * Returns what the search finds. Its errors would reveal the subject, so they need the
     * permission too.
     */
    RegisteredSchema find(Supplier<RegisteredSchema> search) {
        try {
            RegisteredSchema found = search.get();
            if (!includes(found)) {
                RegistryPermissions.requireVisible(request, subject);
            }
            return found;
        } catch (RegistryException e) {
            RegistryPermissions.requireVisible(request, subject);
            throw e;
        }
    }

    private boolean isAnyReferenced(Collection<RegisteredSchema> versions) {
        if (RegistryPermissions.isDenied(request, Operation.DESCRIBE, subject)) {
            return false;
        }
        var seen = new HashSet<>(versions);
        var pending = new ArrayDeque<>(versions);
        while (!pending.isEmpty()) {
            for (RegisteredSchema referrer : image.referrersOf(pending.remove())) {
                if (RegistryPermissions.allows(request, Operation.DESCRIBE, referrer.subject())) {
                    return true;
                }
                if (seen.add(referrer)) {
                    pending.add(referrer);
                }
            }
        }
        return false;
    }
}
