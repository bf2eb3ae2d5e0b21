package io.taffrail.protocol.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.WrappedByteBuf;

/**
 * A frame that keeps its reservation until its last user releases it. An append that still waits
 * for the disk holds the frame after its client has disconnected.
 */
final class LeasedFrame extends WrappedByteBuf {

    private final Reservations.Lease lease;

    LeasedFrame(ByteBuf frame, Reservations.Lease lease) {
        super(frame);
        this.lease = lease;
    }

    @Override
    public boolean release() {
        return release(1);
    }

    @Override
    public boolean release(int decrement) {
        boolean isFreed = super.release(decrement);
        if (isFreed) {
            lease.release();
        }
        return isFreed;
    }
}
