package io.taffrail.gateway.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.ThreadLoop;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestTimeSamplerTest {

    private static final QuotaKey KEY = QuotaKey.REQUEST_PERCENTAGE;

    private final AccessImage quotas =
            AccessImage.EMPTY.with(
                    new QuotaEntity(null, QuotaEntity.DEFAULT, null), KEY.wireName(), 1.0);

    private final CallerPermissions permissions =
            new CallerPermissions(() -> AccessRules.NONE, () -> quotas, Clock.system());

    private final ThreadLoop timers =
            new ThreadLoop("test", 100, Clock.system(), Throwable::printStackTrace);
    private final RequestTimeSampler time = new RequestTimeSampler(timers, Clock.system());
    private final AtomicBoolean isOver = new AtomicBoolean();

    @AfterEach
    void stop() {
        isOver.set(true);
        timers.close();
    }

    private CallerAccess client(String id) {
        return permissions.anonymous("").withClientId(id);
    }

    private void respond(CallerAccess caller, Runnable work) {
        Thread.startVirtualThread(() -> {
            time.begin(caller);
            work.run();
            time.end();
        });
    }

    @Test
    void onlyCpuTimeCountsAndWaitingDoesNot() {
        var responded = new CountDownLatch(1);
        CallerAccess waiting = client("waiting");
        CallerAccess working = client("working");
        respond(
                waiting,
                () -> {
                    try {
                        responded.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });

        respond(
                working,
                () -> {
                    while (!isOver.get()) {
                        Thread.onSpinWait();
                    }
                });

        await().until(() -> working.waitMs(KEY) > 0);
        assertThat(waiting.waitMs(KEY)).isZero();
        responded.countDown();
    }
}
