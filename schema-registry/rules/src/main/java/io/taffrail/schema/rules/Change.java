package io.taffrail.schema.rules;

import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryImage;
import java.util.List;

/** A request that may change what is registered. It may be decided more than once. */
@FunctionalInterface
public interface Change<T> {

    /**
     * @throws Refusal when it is refused
     */
    Decision<T> decide(RegistryImage image, long nowMs);

    /**
     * @param entries what is written; none when there is nothing to change
     * @param answer for the sender, once the entries are in the log
     */
    record Decision<T>(List<RegistryEntry> entries, T answer) {

        public Decision {
            entries = List.copyOf(entries);
        }
    }
}
