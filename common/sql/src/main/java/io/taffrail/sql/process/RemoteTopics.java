package io.taffrail.sql.process;

import io.taffrail.sql.ReadableTopics;
import io.taffrail.sql.RecordParts;
import io.taffrail.sql.RecordReader;
import io.taffrail.sql.ScannedRecord;
import io.taffrail.sql.TopicLog;
import io.taffrail.sql.process.FromEngine.Close;
import io.taffrail.sql.process.FromEngine.GetType;
import io.taffrail.sql.process.FromEngine.ListTopics;
import io.taffrail.sql.process.FromEngine.Newest;
import io.taffrail.sql.process.FromEngine.Next;
import io.taffrail.sql.process.FromEngine.Open;
import io.taffrail.sql.process.FromEngine.Request;
import io.taffrail.sql.process.FromEngine.Unknown;
import io.taffrail.sql.process.ToEngine.Done;
import io.taffrail.sql.process.ToEngine.Names;
import io.taffrail.sql.process.ToEngine.Opened;
import io.taffrail.sql.process.ToEngine.Records;
import io.taffrail.sql.process.ToEngine.Rejected;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The parent process's topics, for one statement in the engine process. */
final class RemoteTopics implements ReadableTopics {

    /** The parent process knows the reason, and fails the statement with its own exception. */
    static final class RejectedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        RejectedException() {
            super("the request for records was rejected", null, false, false);
        }
    }

    private final Function<Request, ToEngine> parent;
    private @Nullable Set<String> names;
    private int logs;
    private int scans;

    /**
     * @param parent handles requests, one at a time
     */
    RemoteTopics(Function<Request, ToEngine> parent) {
        this.parent = parent;
    }

    private <T extends ToEngine> T request(Request request, Class<T> expected) {
        ToEngine response = parent.apply(request);
        if (response instanceof Rejected) {
            throw new RejectedException();
        }
        return expected.cast(response);
    }

    @Override
    public Set<String> names() {
        Set<String> known = names;
        if (known == null) {
            known = new HashSet<>(request(new ListTopics(), Names.class).names());
            names = known;
        }
        return known;
    }

    @Override
    public void onUnknown(String name) {
        request(new Unknown(name), Done.class);
    }

    @Override
    public TopicLog open(String topic, OptionalLong sinceMs) {
        long records = request(new Open(topic, sinceMs), Opened.class).records();
        return new Log(logs++, records);
    }

    private final class Log implements TopicLog {

        private final int number;
        private final long records;

        Log(int number, long records) {
            this.number = number;
            this.records = records;
        }

        @Override
        public List<ScannedRecord> newest() {
            return request(new Newest(number), Records.class).records();
        }

        @Override
        public @Nullable String valueType() {
            String description = request(new GetType(number), ToEngine.Type.class).description();
            return description.isEmpty() ? null : description;
        }

        @Override
        public long records() {
            return records;
        }

        /**
         * The engine has one thread here, which reads everything. Any other reader gets no records.
         */
        @Override
        public Supplier<RecordReader> scan(RecordParts parts) {
            int scan = scans++;
            var isFirst = new AtomicBoolean(true);
            return () -> new Scan(new Next(number, scan, parts), isFirst.getAndSet(false));
        }
    }

    private final class Scan implements RecordReader {

        private final Next next;
        private boolean isOpen;

        Scan(Next next, boolean isOpen) {
            this.next = next;
            this.isOpen = isOpen;
        }

        @Override
        public List<ScannedRecord> next() {
            return isOpen ? request(next, Records.class).records() : List.of();
        }

        @Override
        public void close() {
            if (isOpen) {
                isOpen = false;
                request(new Close(next.scan()), Done.class);
            }
        }
    }
}
