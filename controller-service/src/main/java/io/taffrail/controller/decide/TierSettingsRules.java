package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ChangeTiers;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the settings of tiered storage. */
final class TierSettingsRules {
    private static final Set<String> OF_BROKERS =
            Set.of("log.local.retention.ms", "log.local.retention.bytes");

    private TierSettingsRules() {}

    /** Lower levels accept these settings only with their default values. */
    static boolean needsLevel(ControllerCommand command) {
        return switch (command) {
            case ChangeTiers _ -> true;
            case CreateTopic create ->
                    create.configs().entrySet().stream()
                            .anyMatch(each -> isInUse(each.getKey(), each.getValue()));
            case AlterConfigs alter ->
                    alter.resource().type() != ConfigResource.Type.CONTROLLER
                            && alter.edits().stream()
                                    .anyMatch(edit -> isInUse(edit.key(), edit.value()));
            default -> false;
        };
    }

    private static boolean isInUse(String name, @Nullable String value) {
        ConfigKey key =
                TierConfigs.NAMES.contains(name)
                        ? TopicConfigs.key(name)
                        : OF_BROKERS.contains(name) ? BrokerConfigs.key(name) : null;
        return key != null && value != null && !value.strip().equalsIgnoreCase(key.defaultValue());
    }

    static Optional<Rejected> downgradeRejection(MetadataImage image, short level) {
        if (level >= RulesLevels.TIERED_STORAGE) {
            return Optional.empty();
        }
        return image.configuredResources().stream()
                .filter(resource -> resource.type() != ConfigResource.Type.CONTROLLER)
                .flatMap(resource ->
                        image.configs(resource).entrySet().stream()
                                .filter(each -> isInUse(each.getKey(), each.getValue()))
                                .map(each ->
                                        Rejected.because(
                                                ErrorCode.INVALID_UPDATE_VERSION,
                                                "%s of %s is not supported below %s %d: delete that setting first",
                                                each.getKey(),
                                                resource,
                                                RulesLevels.FEATURE,
                                                RulesLevels.TIERED_STORAGE)))
                .findFirst();
    }

    /**
     * Why a topic cannot have these overrides.
     *
     * @param after each is valid on its own
     */
    static Optional<Rejection> rejection(
            MetadataImage image, String topic, Map<String, String> after) {
        boolean wasTiered = TierConfigs.isTiered(image, topic);
        if (!TierConfigs.isSet(after, TierConfigs.ENABLE)) {
            return !wasTiered || TierConfigs.isSet(after, TierConfigs.DELETE_ON_DISABLE)
                    ? Optional.empty()
                    : invalid(
                            "disabling %s deletes the uploaded records of topic %s: confirm that with %s=true, or keep them and pause uploads with %s=true",
                            TierConfigs.ENABLE,
                            topic,
                            TierConfigs.DELETE_ON_DISABLE,
                            TierConfigs.COPY_DISABLE);
        }
        if (StateTopics.contains(topic)) {
            return invalid(
                    "internal topic %s cannot be tiered: omit %s", topic, TierConfigs.ENABLE);
        }
        List<Integer> lacking =
                image.brokers().stream()
                        .map(NodeImage::id)
                        .filter(id -> !TierConfigs.hasStore(image, id))
                        .toList();
        if (!wasTiered && !lacking.isEmpty()) {
            return invalid(
                    "%s needs an object store, but brokers %s have none: restart them with %s",
                    TierConfigs.ENABLE, lacking, TierConfigs.URL);
        }
        EffectiveConfigs cluster = EffectiveConfigs.ofCluster(image);
        // No topic has an empty name, so it yields the defaults.
        UnaryOperator<String> values =
                name -> after.getOrDefault(name, cluster.topicText("", name)).strip();
        if (values.apply(TopicConfigs.CLEANUP_POLICY).contains("compact")) {
            return invalid(
                    "topic %s cannot be both compacted and tiered: remove compact from %s, or disable %s",
                    topic, TopicConfigs.CLEANUP_POLICY, TierConfigs.ENABLE);
        }
        return aboveTotal(after, values, TierConfigs.LOCAL_RETENTION_MS, TopicConfigs.RETENTION_MS)
                .or(() ->
                        wasTiered
                                ? Optional.empty()
                                : CompactionHistory.tieringRejection(image, topic, after))
                .or(() -> ErasureRules.tieringRejection(image, topic))
                .or(() ->
                        aboveTotal(
                                after,
                                values,
                                TierConfigs.LOCAL_RETENTION_BYTES,
                                TopicConfigs.RETENTION_BYTES));
    }

    /**
     * Removes the flags of an earlier time of tiering, unless the command that enables it sets
     * them.
     */
    static void resetFlags(MetadataImage image, AlterConfigs command, Map<String, String> after) {
        if (command.resource().type() == ConfigResource.Type.TOPIC
                && image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.TIER_RULES
                && !TierConfigs.isTiered(image, command.resource().name())
                && TierConfigs.isSet(after, TierConfigs.ENABLE)
                && wasTieredBefore(image, command.resource().name())) {
            Stream.of(TierConfigs.COPY_DISABLE, TierConfigs.DELETE_ON_DISABLE)
                    .filter(flag ->
                            command.edits().stream().noneMatch(edit -> edit.key().equals(flag)))
                    .forEach(after::remove);
        }
    }

    private static boolean wasTieredBefore(MetadataImage image, String name) {
        return image.topic(name) instanceof TopicImage topic
                && !image.tier(topic.id(), 0).equals(TierImage.NONE);
    }

    private static Optional<Rejection> aboveTotal(
            Map<String, String> overrides,
            UnaryOperator<String> values,
            String localName,
            String totalName) {
        long local = Long.parseLong(values.apply(localName));
        long total = Long.parseLong(values.apply(totalName));
        return overrides.containsKey(localName) && total >= 0 && (local > total || local == -1)
                ? invalid(
                        "%s %d keeps more than %s %d, which limits both tiers: decrease the first or increase the second",
                        localName, local, totalName, total)
                : Optional.empty();
    }

    private static Optional<Rejection> invalid(String message, Object... values) {
        return Optional.of(new Rejection(ErrorCode.INVALID_CONFIG, message.formatted(values)));
    }
}
