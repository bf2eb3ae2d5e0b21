package io.taffrail.gateway.app;

import io.taffrail.gateway.alerts.LagThresholds;
import io.taffrail.kernel.metadata.TopicNames;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings for publishing alerts, which must be the same on all gateways.
 *
 * @param topic the topic that receives alerts, created if necessary; empty disables alerts
 * @param delay how long a problem must last before its alert fires, and be gone before it resolves
 * @param lag the maximum age of a group's oldest unprocessed record, such as {@code
 *     billing=30s,*=15m}, where {@code *} stands for all other groups
 */
@ConfigurationProperties("taffrail.alerts")
public record AlertProperties(
        @DefaultValue("") String topic,
        @DefaultValue("30s") Duration delay,
        @DefaultValue List<String> lag) {

    public AlertProperties {
        var _ = LagThresholds.parse(lag);
        if (delay.isNegative()) {
            throw new IllegalArgumentException(
                    "taffrail.alerts.delay " + delay + " is negative: use 0s or more");
        }
        if (topic.isEmpty() && !lag.isEmpty()) {
            throw new IllegalArgumentException(
                    "taffrail.alerts.lag requires a topic: also set taffrail.alerts.topic");
        }
        String rejection =
                topic.startsWith("__")
                        ? "names that start with __ are reserved for internal topics"
                        : topic.isEmpty() ? null : TopicNames.violation(topic).orElse(null);
        if (rejection != null) {
            throw new IllegalArgumentException(
                    "taffrail.alerts.topic '" + topic + "' is invalid: " + rejection);
        }
    }
}
