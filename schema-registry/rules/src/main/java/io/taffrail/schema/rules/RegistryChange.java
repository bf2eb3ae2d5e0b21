package io.taffrail.schema.rules;

import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryImage;
import java.util.List;

/** A request that may change the registry. It may be decided more than once. */
@FunctionalInterface
public interface RegistryChange<T> {

    /**
     * @throws RegistryException if the change is rejected
     */
    Decision<T> decide(RegistryImage image, long nowMs);

    /**
     * @param entries the entries to write; empty if nothing changes
     * @param result the result for the caller, once the entries are in the log
     */
    record Decision<T>(List<RegistryEntry> entries, T result) {

        public Decision {
            entries = List.copyOf(entries);
        }
    }
}
