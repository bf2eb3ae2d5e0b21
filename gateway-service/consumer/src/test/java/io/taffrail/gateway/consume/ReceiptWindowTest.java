package io.taffrail.gateway.consume;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ReceiptWindowTest {
    private long nowMs;
    private final ReceiptWindow window = new ReceiptWindow(() -> nowMs);

    @Test
    void aClientIsSilentOnlyWhileItOwesAReceipt() {
        nowMs += 600_000;
        assertThat(window.silentMs()).isZero();
        long first = window.next();
        nowMs += 7;
        long second = window.next();
        assertThat(window.silentMs()).isEqualTo(7);

        assertThat(window.confirm(first)).isOne();
        nowMs += 7;
        assertThat(window.confirm(first)).isZero();
        assertThat(window.silentMs()).isZero();

        window.confirm(second);
        nowMs += 600_000;
        assertThat(window.silentMs()).isZero();
    }

    @Test
    void aMessageIsReadOnceTheRecordsBeforeItAreConfirmed() {
        var isRead = new AtomicBoolean();
        long first = window.next();
        long second = window.next();
        window.whenRead(() -> isRead.set(true));
        window.next();

        window.confirm(first);
        assertThat(isRead).isFalse();
        window.confirm(second);
        assertThat(isRead).isTrue();
    }
}
