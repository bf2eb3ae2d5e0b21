package io.taffrail.broker.schema;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Reads the schema registry's topic from its leader. */
public interface SchemaLog {

    /** The name that Confluent's registry uses. The topic has one partition. */
    String TOPIC = "_schemas";

    /**
     * The readable range of the topic.
     *
     * @param topicId changes if the topic is deleted and recreated
     * @param leaderEpoch the epoch of the leader that reported the range
     * @param startOffset the log start offset
     * @param endOffset all earlier registrations are replicated and below this offset
     */
    record Bounds(UUID topicId, int leaderId, int leaderEpoch, long startOffset, long endOffset) {}

    /**
     * Queries the leader; empty if the topic does not exist. Fails if the leader cannot provide the
     * range.
     */
    CompletableFuture<Optional<Bounds>> bounds();

    /** Reads batches from an offset within the range. Fails if there are none. */
    CompletableFuture<ByteBuffer> read(Bounds within, long offset);
}
