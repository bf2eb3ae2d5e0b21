package io.taffrail.gateway.body;

import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.ZipException;

/**
 * Decompresses a body with {@code Content-Encoding: zstd} (RFC 8878). A separate class because the
 * library is native. Its errors are converted to {@link ZipException}, like those of gzip.
 */
final class ZstdBody extends FilterInputStream {

    /**
     * 8 MB, the largest window that HTTP allows (RFC 9659), so that a body cannot demand more
     * memory.
     */
    private static final int WINDOW_LOG_MAX = 23;

    ZstdBody(InputStream compressed) throws IOException {
        super(new ZstdInputStreamNoFinalizer(compressed).setLongMax(WINDOW_LOG_MAX));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        int count = read(one, 0, 1);
        return count < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        try {
            return super.read(bytes, from, length);
        } catch (ZstdIOException e) {
            var unreadable = new ZipException("invalid zstd data: " + e.getMessage());
            unreadable.initCause(e);
            throw unreadable;
        }
    }
}
