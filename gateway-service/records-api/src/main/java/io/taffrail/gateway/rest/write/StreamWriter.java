package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonStream;
import io.taffrail.gateway.produce.Backpressure;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;

/**
 * Writes the records of a request body of unknown length. When too many are in flight, or the
 * sender is over its quota, the parser's thread waits here, which slows the sender down.
 */
public final class StreamWriter {

    private final TopicDirectory topics;
    private final BatchingProducer producer;
    private final CallerAccess sender;
    private final TopicImage topic;
    private final ProduceAcks acks;
    private final ReportWindow reports;
    private final UnaryOperator<NewRecord> tracing;
    private final IntConsumer recordsIn;
    private final Backpressure backpressure;

    /** Reads the records of one format. */
    @FunctionalInterface
    public interface Parser {

        /**
         * @param growth reserves memory for a long record
         * @throws ProblemException to end the stream, after the earlier records are reported
         */
        void read(InputStream body, JsonStream.Growth growth, StreamWriter out)
                throws IOException, InterruptedException;
    }

    StreamWriter(
            TopicDirectory topics,
            BatchingProducer producer,
            CallerAccess sender,
            TopicImage topic,
            ProduceAcks acks,
            ReportWindow reports,
            UnaryOperator<NewRecord> tracing,
            IntConsumer recordsIn) {
        this.topics = topics;
        this.producer = producer;
        this.sender = sender;
        this.topic = topic;
        this.acks = acks;
        this.reports = reports;
        this.tracing = tracing;
        this.recordsIn = recordsIn;
        this.backpressure =
                new Backpressure(producer, sender, reports::awaitAll, () -> !reports.isBroken());
    }

    /** False once the client no longer receives the reports. */
    public boolean isOpen() {
        return !reports.isBroken();
    }

    /**
     * @throws ProblemException if the sender has lost the permission to write
     */
    public void send(List<NewRecord> records) throws InterruptedException {
        Rejection denied = sender.rejection(Operation.WRITE, ResourceKind.TOPIC, topic.name());
        if (denied != null) {
            throw new ProblemException(Problem.of(denied));
        }
        int bytesMax = topics.recordBytesMax(topic.name());
        int from = 0;
        while (from < records.size() && isOpen()) {
            backpressure.awaitMemory();
            int room = reports.awaitSlots(records.size() - from);
            List<NewRecord> part = new ArrayList<>(records.subList(from, from + room));
            part.replaceAll(tracing);
            producer.send(sender, topic, part, acks, bytesMax, reports, reports.expect(part));
            from += room;
            backpressure.awaitQuota();
        }
        recordsIn.accept(from);
    }

    /** Reports a record that cannot be parsed, in input order. The stream continues. */
    public void reject(Problem problem) throws InterruptedException {
        if (reports.awaitSlots(1) > 0) {
            reports.rejected(reports.expect(List.of(ReportWindow.UNREADABLE)), problem);
        }
    }
}
