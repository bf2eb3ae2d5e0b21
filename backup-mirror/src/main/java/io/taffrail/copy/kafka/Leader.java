package io.taffrail.copy.kafka;

import io.taffrail.protocol.client.NodeAddress;

/** Where a partition's leader listens, and its leader epoch. */
public record Leader(NodeAddress address, int epoch) {}
