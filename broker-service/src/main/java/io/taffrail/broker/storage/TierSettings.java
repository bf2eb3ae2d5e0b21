package io.taffrail.broker.storage;

/**
 * The settings of a tiered log. The retention in its {@link LogConfig} is the local one. Every
 * limit can be -1 for none.
 *
 * @param isPaused {@code remote.log.copy.disable}
 * @param retentionMs {@code retention.ms}, for both tiers
 * @param retentionBytes {@code retention.bytes}, for both tiers
 * @param lagMs a closed segment is uploaded at this age
 * @param lagBytes or when this many bytes follow it
 */
public record TierSettings(
        boolean isPaused, long retentionMs, long retentionBytes, long lagMs, long lagBytes) {}
