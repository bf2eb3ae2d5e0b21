package io.taffrail.gateway.rest;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.body.RequestBody;
import io.taffrail.gateway.body.TextBody;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.link.Acks;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.zip.ZipException;

/**
 * NDJSON of unknown length. Lines are written as they arrive, and a report for each is sent in
 * their order while the body is still open. One thread reads the lines and another writes the
 * reports. When too many records are in flight, reading stops, which slows the sender down.
 */
final class LineStream {

    /** So often it is looked whether the client is still there. */
    private static final long QUOTA_LOOK_MS = 1_000;

    private static final int READ_BYTES = 64 * 1024;

    private final TopicDirectory topics;
    private final BatchingProducer producer;
    private final Clock clock;
    private final BodyReader bodies;
    private final IntConsumer recordsIn;

    LineStream(
            TopicDirectory topics,
            BatchingProducer producer,
            Clock clock,
            BodyReader bodies,
            IntConsumer recordsIn) {
        this.topics = topics;
        this.producer = producer;
        this.clock = clock;
        this.bodies = bodies;
        this.recordsIn = recordsIn;
    }

    /**
     * Where the lines go.
     *
     * @param sender whose right to write may be withdrawn while lines arrive
     */
    private record Target(TopicImage topic, Acks acks, CallerAccess sender) {

        void requireOpen() {
            Rejected objection =
                    sender.objection(Operation.WRITE, ResourceKind.TOPIC, topic.name());
            if (objection != null) {
                throw new ProblemException(Problem.of(objection));
            }
        }

        /** A stream has no one to tell that it is to come again later, so it is read later. */
        void awaitQuota(ReportWindow reports) {
            for (long waitMs = waitMs(); waitMs > 0 && !reports.isBroken(); waitMs = waitMs()) {
                LockSupport.parkNanos(
                        TimeUnit.MILLISECONDS.toNanos(Math.min(waitMs, QUOTA_LOOK_MS)));
            }
        }

        private long waitMs() {
            return sender.waitMs(QuotaKey.PRODUCER_BYTE_RATE);
        }
    }

    void run(HttpCall call, TopicImage topic) throws IOException, InterruptedException {
        NdjsonLines lines = NdjsonLines.of(call);
        Acks acks = ProduceRequest.acks(call);
        RequestBody.requireKnownEncoding(call.request());
        TextBody.requireKnownCharset(call.request());
        call.response().setStatus(200);
        call.response().setContentType("application/x-ndjson");
        HttpCall.streams(call.response());
        call.response().flushBuffer();
        var reports = new ReportWindow(call.response().getOutputStream(), new LineReports());
        Thread writer = Thread.ofVirtual().name("reports-" + topic.name()).start(reports::run);
        try (InputStream body = TextBody.open(call.request());
                var line = new GrowingRecord(bodies.memory())) {
            read(body, line, lines, new Target(topic, acks, call.caller()), reports);
        } catch (ZipException e) {
            reports.endWith(RequestBody.notAsEncoded(call.request()).problem());
        } catch (ProblemException e) {
            reports.endWith(e.problem());
        } finally {
            reports.end();
            writer.join();
        }
    }

    private void read(
            InputStream body,
            GrowingRecord line,
            NdjsonLines lines,
            Target target,
            ReportWindow reports)
            throws IOException, InterruptedException {
        int lineBytesMax = bodies.bytesMax();
        byte[] buffer = new byte[READ_BYTES];
        int filled = 0;
        for (int n = body.read(buffer, filled, buffer.length - filled);
                n >= 0 && !reports.isBroken();
                n = body.read(buffer, filled, buffer.length - filled)) {
            filled += n;
            int end = lines.wholeUntil(buffer, filled);
            if (end > 0) {
                send(lines, buffer, end, target, reports);
                System.arraycopy(buffer, end, buffer, 0, filled - end);
                filled -= end;
            }
            if (filled == buffer.length) {
                if (filled >= lineBytesMax) {
                    throw new ProblemException(
                            Problem.tooLarge(
                                    "a line is longer than " + lineBytesMax + " bytes: split it"));
                }
                int longer = Math.min(lineBytesMax, 2 * buffer.length);
                line.growTo(longer);
                buffer = Arrays.copyOf(buffer, longer);
            }
        }
        send(lines, buffer, filled, target, reports);
    }

    /** An invalid line is reported in its turn, and the lines after it are sent. */
    private void send(
            NdjsonLines lines, byte[] buffer, int end, Target target, ReportWindow reports)
            throws InterruptedException {
        target.requireOpen();
        int from = 0;
        while (from < end && !reports.isBroken()) {
            List<NewRecord> records = new ArrayList<>();
            from =
                    lines.read(
                            buffer,
                            from,
                            end,
                            clock.nowMs(),
                            records,
                            RecordSource.PORTION_RECORDS);
            send(records, target, reports);
            Problem problem = lines.takeProblem();
            if (problem != null && reports.awaitRoom(1) > 0) {
                reports.refused(reports.expect(List.of(ReportWindow.UNREADABLE)), problem);
            }
        }
    }

    private void send(List<NewRecord> records, Target target, ReportWindow reports)
            throws InterruptedException {
        int bytesMax = topics.recordBytesMax(target.topic().name());
        int from = 0;
        while (from < records.size() && !reports.isBroken()) {
            if (producer.isCrowded()) {
                reports.awaitAll();
            }
            int room = reports.awaitRoom(records.size() - from);
            List<NewRecord> part = records.subList(from, from + room);
            int firstTag = reports.expect(part);
            producer.send(
                    target.sender(),
                    target.topic(),
                    part,
                    target.acks(),
                    bytesMax,
                    reports,
                    firstTag);
            from += room;
            target.awaitQuota(reports);
        }
        recordsIn.accept(from);
    }
}
