package io.taffrail.broker.storage.read;

import io.taffrail.kernel.disk.ReadableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** A range of a file as a stream. It reads nothing of what is skipped. */
final class FileRangeStream extends InputStream {

    /** The JDK copies each read through a direct buffer of the same size. */
    private static final int READ_BYTES_MAX = 64 * 1024;

    private final ReadableFile file;
    private final long endPosition;
    private long position;

    FileRangeStream(ReadableFile file, long position, long endPosition) {
        this.file = file;
        this.position = position;
        this.endPosition = endPosition;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int at, int bytesMax) throws IOException {
        int wanted = Math.min(Math.min(bytesMax, READ_BYTES_MAX), available());
        int bytes = wanted == 0 ? 0 : file.read(ByteBuffer.wrap(target, at, wanted), position);
        position += bytes;
        return bytes == 0 && bytesMax > 0 ? -1 : bytes;
    }

    @Override
    public long skip(long bytesMax) {
        int bytes = Math.clamp(bytesMax, 0, available());
        position += bytes;
        return bytes;
    }

    @Override
    public int available() {
        return Math.toIntExact(endPosition - position);
    }
}
