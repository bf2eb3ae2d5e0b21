package io.taffrail.protocol.link;

import io.taffrail.kernel.config.SessionTimeout;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * How long a broker retries while another process has its id: long enough for the session of a
 * predecessor to expire. A clone that waited for the original to stop would take over with older
 * logs. On the link's loop.
 */
final class DuplicateWait {

    private final Loop loop;
    private Loop.@Nullable Timer timer;
    private boolean isOver;

    DuplicateWait(Loop loop) {
        this.loop = loop;
    }

    /** Whether the broker must give up after that response to its registration. */
    boolean isFinal(short errorCode, MetadataImage image) {
        boolean isDuplicate = errorCode == Errors.DUPLICATE_BROKER_REGISTRATION.code();
        if (isDuplicate && timer == null) {
            timer = loop.schedule(2 * SessionTimeout.ms(image), () -> isOver = true);
        }
        return errorCode == Errors.STALE_BROKER_EPOCH.code() || (isDuplicate && isOver);
    }

    void reset() {
        if (timer != null) {
            timer.cancel();
        }
        timer = null;
        isOver = false;
    }
}
