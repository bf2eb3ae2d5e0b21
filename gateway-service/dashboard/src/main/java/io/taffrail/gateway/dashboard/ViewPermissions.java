package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.dashboard.ClusterViews.Problem;
import io.taffrail.gateway.dashboard.ClusterViews.WorstLag;
import io.taffrail.gateway.dashboard.GroupSnapshot.GroupEntry;
import io.taffrail.gateway.dashboard.GroupViews.GroupDetail;
import io.taffrail.gateway.dashboard.GroupViews.Member;
import io.taffrail.gateway.dashboard.TopicPageViews.TopicLag;
import io.taffrail.gateway.dashboard.TransactionViews.OpenTransaction;
import io.taffrail.gateway.dashboard.TransactionViews.TransactionPage;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.mirror.MirrorStatus;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes the dashboard's views and filters their content. As in Kafka, a user who may describe
 * the cluster can list all groups.
 */
public final class ViewPermissions {

    private static final List<Operation> OFFERED =
            List.of(
                    Operation.READ,
                    Operation.WRITE,
                    Operation.DELETE,
                    Operation.ALTER,
                    Operation.DESCRIBE_CONFIGS,
                    Operation.ALTER_CONFIGS);

    private static final Pattern NOT_IN_TOPIC_NAMES = Pattern.compile("[^A-Za-z0-9._-]+");

    static final String HIDDEN_DETAILS = "Only a super user can see the details.";

    private ViewPermissions() {}

    /** Why the caller is denied the view, or null. */
    public static @Nullable Rejection denial(Channel channel, CallerAccess caller) {
        if (caller.scope() != null) {
            return new Rejection(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    "a browser token is valid for records, not for the dashboard");
        }
        return switch (channel) {
            case Channel.Overview _,
                    Channel.Nodes _,
                    Channel.Broker _,
                    Channel.Events _,
                    Channel.Mirror _ ->
                    caller.rejectionOnCluster(Operation.DESCRIBE);
            case Channel.Topics _, Channel.Groups _, Channel.Transactions _ ->
                    caller.authenticationError();
            case Channel.Topic topic -> ofTopic(topic.name(), caller);
            case Channel.Group group -> ofGroup(group.name(), caller);
            case Channel.Series series -> {
                Rejection rejection =
                        series.names().isEmpty()
                                ? caller.rejectionOnCluster(Operation.DESCRIBE)
                                : null;
                for (String name : series.names()) {
                    rejection = rejection == null ? ofSeries(name, caller) : rejection;
                }
                yield rejection;
            }
        };
    }

    /** Whether the view's content can differ between two authorized callers. */
    public static boolean isPersonal(Channel channel) {
        return switch (channel) {
            case Channel.Nodes _, Channel.Series _ -> false;
            case Channel.Overview _,
                    Channel.Broker _,
                    Channel.Events _,
                    Channel.Topics _,
                    Channel.Topic _,
                    Channel.Groups _,
                    Channel.Group _,
                    Channel.Mirror _,
                    Channel.Transactions _ ->
                    true;
        };
    }

    /**
     * Authorizes a series such as {@code topic/orders/bytes_in}. A group name may contain slashes.
     */
    private static @Nullable Rejection ofSeries(String name, CallerAccess caller) {
        int from = name.indexOf('/') + 1;
        int to = name.lastIndexOf('/');
        String subject = from > 0 && from < to ? name.substring(from, to) : "";
        if (name.startsWith("topic/")) {
            return ofTopic(subject, caller);
        }
        return name.startsWith("group/")
                ? ofGroup(subject, caller)
                : caller.rejectionOnCluster(Operation.DESCRIBE);
    }

    private static @Nullable Rejection ofTopic(String topic, CallerAccess caller) {
        return caller.rejection(Operation.DESCRIBE, ResourceKind.TOPIC, topic);
    }

    private static @Nullable Rejection ofGroup(String group, CallerAccess caller) {
        return caller.rejection(Operation.DESCRIBE, ResourceKind.GROUP, group);
    }

    static boolean mayDescribeTopic(Access access, String topic) {
        return access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, topic);
    }

    static boolean mayDescribeGroup(Access access, String group) {
        return access.allows(Operation.DESCRIBE, ResourceKind.GROUP, group)
                || access.allowsOnCluster(Operation.DESCRIBE);
    }

    /** A transaction without a transactional id requires DESCRIBE on the cluster. */
    private static boolean mayDescribe(Access access, OpenTransaction transaction) {
        String id = transaction.id();
        return access.allowsOnCluster(Operation.DESCRIBE)
                || id != null
                        && access.allows(Operation.DESCRIBE, ResourceKind.TRANSACTIONAL_ID, id);
    }

    static boolean mayDescribe(Access access, WorstLag lag) {
        return mayDescribeTopic(access, lag.topic())
                && access.allows(Operation.DESCRIBE, ResourceKind.GROUP, lag.group());
    }

    /** A problem of a resource that the caller may not describe is shown without names. */
    static Finding filtered(Finding finding, MetadataImage image, Access access) {
        if (access.isUnlimited()) {
            return finding;
        }
        Problem problem = finding.problem();
        // What a mirror reports beyond a topic can name any group or user.
        if (problem.page().equals("mirror")
                && Objects.requireNonNullElse(problem.name(), "").isEmpty()) {
            return withoutDetails(finding);
        }
        return withoutHiddenNames(
                finding.key().equals("mirror/other") ? withoutDetails(finding) : finding,
                image,
                access);
    }

    private static Finding withoutDetails(Finding finding) {
        Problem problem = finding.problem();
        return Finding.of(
                finding.impact(),
                finding.key(),
                finding.brief(),
                problem.what(),
                problem.sinceMs(),
                HIDDEN_DETAILS,
                problem.advice(),
                Finding.Page.of("mirror"));
    }

    /** A topic's stored status can also have the problems of groups and users. */
    static String textOf(MirrorStatus.Problem problem, Access access) {
        return problem.kind() != MirrorStatus.Problem.Kind.OTHER || access.isUnlimited()
                ? problem.text()
                : HIDDEN_DETAILS;
    }

    private static Finding withoutHiddenNames(Finding finding, MetadataImage image, Access access) {
        Problem problem = finding.problem();
        String group =
                problem.page().equals("group") || problem.page().equals("queues")
                        ? problem.name()
                        : null;
        String text =
                String.join(
                        " ",
                        finding.brief(),
                        problem.what(),
                        problem.effect(),
                        problem.advice(),
                        String.valueOf(problem.name()));
        boolean namesHiddenTopic =
                NOT_IN_TOPIC_NAMES
                        .splitAsStream(text)
                        .flatMap(word ->
                                Stream.of(
                                        word,
                                        word.replaceFirst("(-\\d+)?\\.?$", ""),
                                        word.replaceFirst("\\.$", "")))
                        .anyMatch(word ->
                                image.topic(word) != null && !mayDescribeTopic(access, word));
        if (!namesHiddenTopic
                && (group == null
                        || access.allows(Operation.DESCRIBE, ResourceKind.GROUP, group))) {
            return finding;
        }
        String brief =
                "a "
                        + (group == null ? "topic" : "group")
                        + " that you are not authorized to describe needs attention";
        return Finding.of(
                finding.impact(),
                finding.key(),
                finding.brief().isEmpty() ? "" : brief,
                "A" + brief.substring(1),
                problem.sinceMs(),
                "Its clients may be affected.",
                "Ask an administrator.",
                Finding.Page.of("brokers"));
    }

    /** The transactions that the caller may describe. */
    static TransactionPage filtered(TransactionPage all, Access access) {
        if (access.isUnlimited()) {
            return all;
        }
        List<OpenTransaction> items =
                all.items().stream()
                        .filter(each -> mayDescribe(access, each))
                        .map(each ->
                                new OpenTransaction(
                                        each.id(),
                                        each.producerId(),
                                        each.producerEpoch(),
                                        each.state(),
                                        each.startMs(),
                                        each.timeoutMs(),
                                        each.partitions().stream()
                                                .filter(held ->
                                                        mayDescribeTopic(access, held.topic()))
                                                .toList()))
                        .toList();
        return new TransactionPage(items.size(), all.heldBack(), all.heldBackRecords(), items);
    }

    /** The dashboard's topic operations that the caller is authorized to perform. */
    static List<Operation> allowed(Access access, String topic) {
        return OFFERED.stream()
                .filter(operation -> access.allows(operation, ResourceKind.TOPIC, topic))
                .toList();
    }

    /** The groups that the caller may describe. */
    static GroupSnapshot filtered(GroupSnapshot all, Access access) {
        if (access.isUnlimited()) {
            return all;
        }
        Map<String, GroupEntry> groups = new TreeMap<>(all.groups());
        groups.keySet().removeIf(group -> !mayDescribeGroup(access, group));
        groups.replaceAll((_, entry) -> entry.withTopics(topic -> mayDescribeTopic(access, topic)));
        Map<String, TopicLag> worstOfTopic = new HashMap<>(all.worstOfTopic());
        worstOfTopic.values().removeIf(lag -> !groups.containsKey(lag.group()));
        return new GroupSnapshot(
                groups,
                all.worst().stream()
                        .filter(lag ->
                                groups.containsKey(lag.group())
                                        && mayDescribeTopic(access, lag.topic()))
                        .toList(),
                worstOfTopic,
                all.at());
    }

    /** The group, with only the topics that the caller may describe. */
    static GroupDetail filtered(GroupDetail all, Access access) {
        Map<String, Member> members = new LinkedHashMap<>(all.members());
        members.replaceAll((_, member) -> {
            var assigned = new LinkedHashMap<>(member.assigned());
            assigned.keySet().removeIf(topic -> !mayDescribeTopic(access, topic));
            return new Member(
                    member.clientId(),
                    member.host(),
                    member.instanceId(),
                    assigned,
                    member.tasks());
        });
        // The problem description can name any topic of the group.
        boolean seesAll =
                all.partitions().stream().allMatch(each -> mayDescribeTopic(access, each.topic()));
        return access.isUnlimited()
                ? all
                : new GroupDetail(
                        all.group(),
                        all.protocol(),
                        all.state(),
                        all.epoch(),
                        all.coordinator(),
                        all.assignor(),
                        members,
                        all.partitions().stream()
                                .filter(position -> mayDescribeTopic(access, position.topic()))
                                .toList(),
                        seesAll ? all.standing() : null,
                        all.readPerS(),
                        all.writtenPerS(),
                        seesAll && all.measured(),
                        all.complete(),
                        !seesAll,
                        all.mirroredTopics().stream()
                                .filter(topic -> mayDescribeTopic(access, topic))
                                .toList());
    }
}
