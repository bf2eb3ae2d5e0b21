package io.taffrail.controller.quorum;

/**
 * The previous leader, as long as it has not responded to the current one.
 *
 * @param silentMs the time since its last message
 * @param hasExited whether the ports of a joined node have refused connections since then
 */
public record Predecessor(QuorumConfig.Peer peer, long silentMs, boolean hasExited) {}
