package io.taffrail.sql;

import java.util.List;
import java.util.function.Supplier;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBTableFunctionState;
import org.jspecify.annotations.Nullable;

/**
 * One scan of a topic.
 *
 * @param used the columns that the statement needs, in the order of the engine's vectors
 */
record TableScan(SqlTable table, List<Column> used, Supplier<RecordReader> readers) {

    /** The state of one thread of the scan. The engine closes it even if the statement fails. */
    static final class Part implements DuckDBTableFunctionState {

        /**
         * The size limit for the records in one vector. The engine copies their strings several
         * times, under different limits than the rest of its memory.
         */
        private static final int BYTES_MAX = 1 << 19;

        private @Nullable RecordReader reader;
        private @Nullable RowWriter rows;
        private List<ScannedRecord> records = List.of();
        private int next;

        /**
         * Fills the engine's vectors with the next records.
         *
         * @return the number of records; 0 at the end
         */
        int fill(TableScan scan, DuckDBDataChunkWriter chunk) {
            RecordReader from = reader == null ? scan.readers.get() : reader;
            reader = from;
            RowWriter to = rows == null ? new RowWriter(scan.table, scan.used) : rows;
            rows = to;
            to.begin(chunk);
            int count = 0;
            long bytes = 0;
            while (count < chunk.capacity() && bytes < BYTES_MAX) {
                if (next == records.size()) {
                    if (count > 0) {
                        // Return the available records without waiting for more.
                        break;
                    }
                    records = from.next();
                    next = 0;
                    if (records.isEmpty()) {
                        break;
                    }
                }
                ScannedRecord record = records.get(next++);
                bytes += record.bytes();
                to.write(record, count++);
            }
            to.end(count);
            return count;
        }

        @Override
        public void close() {
            if (reader != null) {
                reader.close();
                reader = null;
            }
        }
    }
}
