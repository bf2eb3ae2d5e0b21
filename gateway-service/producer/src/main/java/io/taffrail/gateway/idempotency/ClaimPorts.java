package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.ConditionalWriter;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The gateway services that the owner of idempotency keys needs besides transactions. */
public record ClaimPorts(
        PartitionReader reader,
        PartitionWriter writer,
        ConditionalWriter conditionalWriter,
        Supplier<CompletableFuture<CallResult<ProducerIdentity>>> producerIds,
        Supplier<MetadataImage> image) {}
