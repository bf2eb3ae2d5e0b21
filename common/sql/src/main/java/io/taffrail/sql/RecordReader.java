package io.taffrail.sql;

import java.util.List;

/** One thread's part of a scan. */
public interface RecordReader extends AutoCloseable {

    /** The next records; empty at the end. */
    List<ScannedRecord> next();

    @Override
    void close();
}
