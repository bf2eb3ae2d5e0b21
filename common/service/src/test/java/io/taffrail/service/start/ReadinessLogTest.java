package io.taffrail.service.start;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;

class ReadinessLogTest {

    @Test
    void theReasonIsLoggedAfterHalfAMinuteAndThenOnceAMinute() {
        var lines = new ListAppender<ILoggingEvent>();
        var logger = (Logger) LoggerFactory.getLogger(ReadinessLog.class);
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(ch.qos.logback.classic.Level.INFO);
        var log = new ReadinessLog("broker");
        Health down = Health.down().withDetail("reason", "no leader").build();

        for (long nowMs = 0; nowMs <= 100_000; nowMs += 5_000) {
            log.check(down, nowMs);
        }
        log.check(Health.up().build(), 105_000);
        log.check(down, 110_000);
        log.check(Health.up().build(), 115_000);

        logger.detachAppender(lines);
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "the broker has not been ready for 30 s: no leader",
                        "the broker has not been ready for 90 s: no leader",
                        "the broker is ready");
    }
}
