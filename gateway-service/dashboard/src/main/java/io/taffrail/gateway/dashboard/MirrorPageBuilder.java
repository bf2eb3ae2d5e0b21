package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.MirrorViews.Content;
import io.taffrail.gateway.dashboard.MirrorViews.Mirror;
import io.taffrail.gateway.dashboard.MirrorViews.MirrorPage;
import io.taffrail.gateway.dashboard.MirrorViews.Source;
import io.taffrail.gateway.dashboard.MirrorViews.Topic;
import io.taffrail.gateway.mirror.MirrorMonitor.Mirrors;
import io.taffrail.gateway.mirror.MirroredTopic;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.mirror.MirrorCoverage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the mirror page from the topics that the caller may describe. Without I/O. */
record MirrorPageBuilder(MetadataImage image, Mirrors mirrors, Access access) {

    private static final List<String> WORST_FIRST =
            List.of("unknown", "stopped", "problem", "lagging", "starting", "running");

    private static final Comparator<Topic> BY_STATE =
            Comparator.comparingInt(topic -> WORST_FIRST.indexOf(topic.mirror().state()));

    MirrorPage page(Channel.Mirror channel) {
        Map<String, List<TopicImage>> bySource = new TreeMap<>();
        for (String name : image.configuredNames(ConfigResource.Type.TOPIC)) {
            TopicImage topic = image.topic(name);
            String source = sourceOf(name);
            if (topic != null
                    && (!source.isEmpty() || MirrorConfigs.isMirrored(image, name))
                    && ViewPermissions.mayDescribeTopic(access, name)) {
                bySource.computeIfAbsent(source.split("/", 2)[0], _ -> new ArrayList<>())
                        .add(topic);
            }
        }
        List<Source> sources = new ArrayList<>();
        List<Topic> all = new ArrayList<>();
        bySource.forEach((clusterId, topics) -> {
            List<Topic> mirrored =
                    topics.stream()
                            .filter(topic -> MirrorConfigs.isMirrored(image, topic.name()))
                            .map(this::topic)
                            .toList();
            all.addAll(mirrored);
            sources.add(source(clusterId, mirrored, topics.size() - mirrored.size()));
        });
        ViewPaging.Slice<Topic> page =
                ViewPaging.of(
                        all.stream(),
                        Topic::name,
                        channel.q(),
                        BY_STATE,
                        false,
                        channel.offset(),
                        channel.limit());
        return new MirrorPage(
                sources,
                mirrors.coverage().sources(),
                mirrors.coverage().rows().stream().map(this::content).toList(),
                mirrors.alerts().present().stream()
                        .map(Finding::of)
                        .map(each -> ViewPermissions.filtered(each, image, access).problem())
                        .toList(),
                page.total(),
                page.items());
    }

    /** A problem can name any topic, group or user. */
    private Content content(MirrorCoverage.Row row) {
        return new Content(
                row.kind().text(),
                row.state().id(),
                row.copiedUpToMs() < 0 ? null : row.copiedUpToMs(),
                access.isUnlimited() || row.problems().isEmpty()
                        ? row.problems()
                        : List.of(ViewPermissions.HIDDEN_DETAILS));
    }

    private String sourceOf(String topic) {
        return image.configs(ConfigResource.topic(topic)).getOrDefault(MirrorConfigs.SOURCE, "");
    }

    private Topic topic(TopicImage topic) {
        MirroredTopic copy = mirrors.topics().get(topic.name());
        return new Topic(
                topic.name(),
                topic.partitions().size(),
                Mirror.of(sourceOf(topic.name()), copy),
                copy == null
                        ? null
                        : copy.problems().stream()
                                .findFirst()
                                .map(each ->
                                        "Partition %d: %s"
                                                .formatted(
                                                        each.partition(),
                                                        ViewPermissions.textOf(
                                                                each.problem(), access)))
                                .orElse(null));
    }

    private static Source source(String clusterId, List<Topic> topics, int promoted) {
        List<String> records = known(topics, Mirror::lagRecords);
        List<Double> seconds = known(topics, Mirror::lagSeconds);
        boolean isKnown =
                !topics.isEmpty()
                        && records.size() == topics.size()
                        && seconds.size() == topics.size();
        return new Source(
                clusterId,
                topics.size(),
                promoted,
                topics.stream().min(BY_STATE).map(each -> each.mirror().state()).orElse("promoted"),
                known(topics, Mirror::reportedMs).stream().max(Long::compare).orElse(null),
                isKnown ? Long.toString(records.stream().mapToLong(Long::parseLong).sum()) : null,
                isKnown ? seconds.stream().max(Double::compare).orElse(null) : null);
    }

    private static <T> List<T> known(List<Topic> topics, Function<Mirror, @Nullable T> value) {
        return topics.stream()
                .flatMap(each -> Stream.ofNullable(value.apply(each.mirror())))
                .toList();
    }
}
