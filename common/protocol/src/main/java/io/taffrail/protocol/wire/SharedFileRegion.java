package io.taffrail.protocol.wire;

import io.netty.channel.DefaultFileRegion;
import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;

/** A file region that does not close its file: segments have many readers. */
sealed interface SharedFileRegion extends FileRegion {
    RegionRecords records();

    static SharedFileRegion of(RegionRecords records) {
        try {
            FileChannel pinned = records.file().tryPin(records.position(), records.sizeInBytes());
            return pinned == null ? new Unpinned(records) : new Pinned(records, pinned);
        } catch (IOException e) {
            // The transfer retries, and reports the failure to the connection.
            return new Unpinned(records);
        }
    }

    /** Netty's native transport uses sendfile only with a channel that stays open. */
    final class Pinned extends DefaultFileRegion implements SharedFileRegion {
        private final RegionRecords records;

        private Pinned(RegionRecords records, FileChannel channel) {
            super(channel, records.position(), records.sizeInBytes());
            this.records = records;
        }

        @Override
        public RegionRecords records() {
            return records;
        }

        @Override
        protected void deallocate() {
            records.file().unpin();
        }
    }

    /** Holds no descriptor and no memory while it waits for the socket. */
    final class Unpinned extends AbstractReferenceCounted implements SharedFileRegion {
        private final RegionRecords records;
        private long transferred;

        private Unpinned(RegionRecords records) {
            this.records = records;
        }

        @Override
        public long transferTo(WritableByteChannel target, long from) throws IOException {
            long sent = records.file().transferTo(position() + from, count() - from, target);
            transferred += sent;
            return sent;
        }

        @Override
        public RegionRecords records() {
            return records;
        }

        @Override
        public long position() {
            return records.position();
        }

        @Override
        public long count() {
            return records.sizeInBytes();
        }

        @Override
        public long transferred() {
            return transferred;
        }

        @Override
        @Deprecated
        public long transfered() {
            return transferred;
        }

        @Override
        public FileRegion retain() {
            return retain(1);
        }

        @Override
        public FileRegion retain(int increment) {
            super.retain(increment);
            return this;
        }

        @Override
        public FileRegion touch() {
            return this;
        }

        @Override
        public FileRegion touch(Object hint) {
            return this;
        }

        @Override
        protected void deallocate() {}
    }
}
