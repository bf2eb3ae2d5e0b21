package io.taffrail.protocol.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.IntSupplier;

/** Netty's adaptive read buffers, with a limit that may change from one read to the next. */
final class CappedReads extends AdaptiveRecvByteBufAllocator {

    private final IntSupplier bytesMax;

    CappedReads(IntSupplier bytesMax) {
        this.bytesMax = bytesMax;
    }

    @Override
    @SuppressWarnings("deprecation")
    public Handle newHandle() {
        return new Capped((ExtendedHandle) super.newHandle());
    }

    private final class Capped extends DelegatingHandle implements ExtendedHandle {

        private final ExtendedHandle adaptive;

        Capped(ExtendedHandle adaptive) {
            super(adaptive);
            this.adaptive = adaptive;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return allocator.ioBuffer(Math.min(guess(), bytesMax.getAsInt()));
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
            return adaptive.continueReading(mayHaveMore);
        }
    }
}
