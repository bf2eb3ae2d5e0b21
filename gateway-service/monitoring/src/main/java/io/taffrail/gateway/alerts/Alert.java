package io.taffrail.gateway.alerts;

import org.jspecify.annotations.Nullable;

/**
 * A problem, as published in docs/reference/alerts.md.
 *
 * @param id stable for as long as the problem lasts
 * @param type such as broker_down
 * @param severity warning or critical
 * @param subject the id or name of the affected broker, topic, group or Connect cluster
 */
public record Alert(
        String id,
        String type,
        String severity,
        @Nullable String subject,
        String summary,
        String effect,
        String advice) {

    public static final String WARNING = "warning";
    public static final String CRITICAL = "critical";
}
