package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.StatelessReader.Slice;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Records in the REST proxy's binary format: the key and the value are plain base64 strings. */
public final class ProxyRecords {

    private ProxyRecords() {}

    /** The records of a page, each followed by a comma; see {@link PageFormat.Elements}. */
    static void writeBinary(Slice slice, JsonBytes out, Runnable afterEach)
            throws CorruptBatchException {
        FetchedChunk chunk = slice.chunk();
        chunk.walk(
                slice.records(),
                (_, record) -> {
                    append(out, chunk, record);
                    out.raw((byte) ',');
                    afterEach.run();
                });
    }

    public static ProblemException corrupt(CorruptBatchException e) {
        if (e.isCodecMissing()) {
            return new ProblemException(Problem.of(Read.corrupt(e)));
        }
        return new ProblemException(
                new Problem(
                        500,
                        50002,
                        "corrupt-record",
                        "Corrupt record",
                        String.valueOf(e.getMessage()),
                        false));
    }

    private static void append(JsonBytes out, FetchedChunk chunk, BatchReader record) {
        out.ascii("{\"topic\":").string(chunk.partition().topic()).ascii(",\"key\":");
        base64(out, record.key());
        out.ascii(",\"value\":");
        base64(out, record.value());
        out.ascii(",\"partition\":").number(chunk.partition().partition());
        out.ascii(",\"offset\":").number(record.offset()).raw((byte) '}');
    }

    private static void base64(JsonBytes out, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            out.ascii("null");
            return;
        }
        ByteBuffer data =
                bytes.hasArray() ? bytes : ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
        int from = data.arrayOffset() + data.position();
        out.raw((byte) '"').base64(data.array(), from, from + data.remaining()).raw((byte) '"');
    }
}
