package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** Sends records in order, stops at the first failure, and reports how many were stored. */
interface ProduceSender extends AutoCloseable {

    /**
     * @throws CommandFailure if this or an earlier record has failed
     */
    void send(ProducerRecord<byte[], byte[]> record);

    /** Waits for all acknowledgements. */
    void finish();

    long acknowledged();

    /** The last acknowledged record, or null if there is none. */
    @Nullable RecordMetadata last();

    @Override
    void close();
}
