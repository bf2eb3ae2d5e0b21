package io.taffrail.gateway.coordinator.group;

import java.util.Locale;

/**
 * Whether a group with members may switch between the classic protocol and KIP-848
 * (group.consumer.migration.policy). An empty group always takes the protocol of the next member
 * that joins.
 */
public enum MigrationPolicy {
    BIDIRECTIONAL,
    UPGRADE,
    DOWNGRADE,
    DISABLED;

    /**
     * @param name the setting's value, case-insensitive
     * @throws IllegalArgumentException for an unknown name
     */
    public static MigrationPolicy of(String name) {
        return valueOf(name.strip().toUpperCase(Locale.ROOT));
    }

    /** From the classic protocol to KIP-848. */
    public boolean allowsUpgrade() {
        return this == BIDIRECTIONAL || this == UPGRADE;
    }

    /** From KIP-848 to the classic protocol. */
    public boolean allowsDowngrade() {
        return this == BIDIRECTIONAL || this == DOWNGRADE;
    }
}
