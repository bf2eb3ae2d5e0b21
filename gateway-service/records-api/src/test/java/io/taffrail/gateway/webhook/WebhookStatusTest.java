package io.taffrail.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.runtime.Retries;
import org.junit.jupiter.api.Test;

class WebhookStatusTest {

    private static final long HOUR_MS = 3_600_000;
    private static final WebhookRecordId RECORD = new WebhookRecordId(2, 17);

    private final FailingRecords failing = new FailingRecords();

    private String alertAt(long nowMs) {
        return new WebhookStatus(WebhookStatus.State.ACTIVE, null, failing.oldest(nowMs))
                .notice(new Webhook.Id("orders", "billing"), nowMs)
                .map(Object::toString)
                .orElse("");
    }

    @Test
    void aRecordIsNamedAfterAnHourEvenIfItSpendsNoAttempts() {
        failing.onFailure(RECORD, 1, Retries.WEBHOOK_DEFAULTS, "status 502", 0);
        failing.onFailure(RECORD, 1, Retries.WEBHOOK_DEFAULTS, "status 502", HOUR_MS / 2);

        assertThat(alertAt(HOUR_MS - 1)).isEmpty();
        assertThat(alertAt(HOUR_MS))
                .contains(
                        "for over an hour",
                        "status 502",
                        "taffrail webhook skip orders billing 2 17");
        assertThat(alertAt(5 * HOUR_MS)).as("once it is no longer tried").isEmpty();

        failing.onFinished(RECORD);
        assertThat(alertAt(HOUR_MS)).isEmpty();
    }

    @Test
    void theAttemptsOfAnEarlierGatewayCount() {
        failing.onFailure(RECORD, 11, Retries.WEBHOOK_DEFAULTS, "status 500", 0);

        assertThat(alertAt(0)).contains("webhook_failing");
    }
}
