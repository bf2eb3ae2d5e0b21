package io.taffrail.gateway.queue;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The fields {@code filter} and {@code rate_limit} of queues, webhooks and targets. */
public final class QueueOptions {

    private static final int FILTER_CHARS_MAX = 16 * 1024;

    private QueueOptions() {}

    /**
     * The group settings that store the fields. An omitted field changes nothing.
     *
     * @throws IllegalArgumentException if a field is invalid
     */
    public static List<ConfigChange> changes(
            @Nullable JsonNode filter, @Nullable Double rateLimit) {
        List<ConfigChange> changes = new ArrayList<>();
        if (filter != null && !filter.isNull()) {
            List<String> texts = conditions(filter);
            changes.add(
                    new ConfigChange(
                            ShareConfigs.FILTER,
                            texts.isEmpty()
                                    ? null
                                    : JsonMapper.shared().writeValueAsString(texts)));
        }
        if (rateLimit != null) {
            changes.add(
                    new ConfigChange(
                            ShareConfigs.RATE_LIMIT,
                            rateLimit(rateLimit) == 0 ? null : String.valueOf(shown(rateLimit))));
        }
        return changes;
    }

    /**
     * The change for a value of the setting itself.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static ConfigChange filterSetting(String value) {
        try {
            JsonNode filter = JsonMapper.shared().readTree(value.isBlank() ? "[]" : value);
            if (filter.isArray()) {
                return changes(filter, null).getFirst();
            }
        } catch (JacksonException _) {
            // The remedy is the same.
        }
        throw new IllegalArgumentException(
                "%s is '%s': use a JSON array of conditions, such as [\"/status=paid\"]"
                        .formatted(ShareConfigs.FILTER, value));
    }

    /**
     * The conditions in a text or an array of texts.
     *
     * @throws IllegalArgumentException if one is invalid
     */
    public static List<String> conditions(JsonNode filter) {
        List<String> texts = new ArrayList<>();
        for (JsonNode each : filter.isArray() ? filter : List.of(filter)) {
            if (!each.isString()) {
                throw new IllegalArgumentException(
                        "\"filter\" contains %s: use a condition such as \"/status=paid\", an array of conditions, or [] for none"
                                .formatted(each));
            }
            texts.add(each.asString());
        }
        int chars = texts.stream().mapToInt(text -> text.length() + 1).sum();
        if (chars > FILTER_CHARS_MAX) {
            throw new IllegalArgumentException(
                    "\"filter\" has %d characters, but the limit is %d: shorten it"
                            .formatted(chars, FILTER_CHARS_MAX));
        }
        var _ = RecordFilter.parse(texts);
        return List.copyOf(texts);
    }

    /**
     * @throws IllegalArgumentException if it is out of range
     */
    public static double rateLimit(double requested) {
        if (requested < 0 || requested > ShareConfigs.RATE_LIMIT_MAX) {
            throw new IllegalArgumentException(
                    "\"rate_limit\" is %s: use up to %d records per second, or 0 for no limit"
                            .formatted(shown(requested), ShareConfigs.RATE_LIMIT_MAX));
        }
        return requested;
    }

    /** The group's conditions. Kafka's tools can store invalid ones, which is an error. */
    public static CallResult<List<String>> conditionsOf(MetadataImage image, String group) {
        String setting = setting(image, group, ShareConfigs.FILTER);
        try {
            return CallResult.of(
                    setting.isEmpty()
                            ? List.of()
                            : conditions(JsonMapper.shared().readTree(setting)));
        } catch (JacksonException | IllegalArgumentException e) {
            return CallResult.failure(
                    ErrorCode.INVALID_CONFIG,
                    "%s of group %s is not a JSON array of valid conditions: set the filter again"
                            .formatted(ShareConfigs.FILTER, group));
        }
    }

    /** 0 for none. */
    public static double rateLimitOf(MetadataImage image, String group) {
        return Double.parseDouble(setting(image, group, ShareConfigs.RATE_LIMIT));
    }

    /** Adds the group's fields to a response. An invalid filter is null. */
    public static void addTo(
            Map<String, @Nullable Object> json, MetadataImage image, String group) {
        json.put("filter", null);
        conditionsOf(image, group).accept(texts -> json.put("filter", texts), _ -> {});
        json.put("rate_limit", shown(rateLimitOf(image, group)));
    }

    /** A rate limit in a response: null for none, and without a needless fraction. */
    public static @Nullable Number shown(double rateLimit) {
        if (rateLimit == 0) {
            return null;
        }
        return rateLimit == Math.rint(rateLimit) ? (Number) (long) rateLimit : (Number) rateLimit;
    }

    private static String setting(MetadataImage image, String group, String name) {
        return ShareConfigs.value(EffectiveConfigs.ofCluster(image), group, name);
    }
}
