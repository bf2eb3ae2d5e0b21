package io.taffrail.cli.access;

import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.PatternType.LITERAL;
import static org.apache.kafka.common.resource.PatternType.PREFIXED;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.kernel.access.Webhook;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The permissions that each kind of client needs. READ and WRITE imply DESCRIBE. */
@SuppressWarnings("ImmutableEnumChecker")
public enum AclPreset {
    PRODUCER(List.of("--topic"), List.of("--transactional-id")),
    CONSUMER(List.of("--topic", "--group"), List.of()),
    QUEUE(List.of("--topic", "--group"), List.of()),
    WEBHOOK(List.of("--topic"), List.of()),
    STREAMS(List.of("--application-id", "--topic"), List.of("--output-topic")),
    OPERATOR(List.of(), List.of());

    public record Grant(ResourcePattern resource, AclOperation operation) {}

    private final List<String> required;
    private final List<String> optional;

    AclPreset(List<String> required, List<String> optional) {
        this.required = required;
        this.optional = optional;
    }

    public static Optional<AclPreset> named(String word) {
        return Arrays.stream(values()).filter(each -> each.name().equalsIgnoreCase(word)).findAny();
    }

    public boolean accepts(String option) {
        return required.contains(option) || optional.contains(option);
    }

    /**
     * @param names the resource names by option, such as {@code --topic}
     * @param pattern applies to all names except the application id
     * @throws CommandFailure if a required option is missing
     */
    public List<Grant> grants(Map<String, String> names, PatternType pattern) {
        if (!names.keySet().containsAll(required)) {
            throw new CommandFailure(
                    "The preset %s requires %s."
                            .formatted(
                                    name().toLowerCase(Locale.ROOT),
                                    String.join(" and ", required)));
        }
        String topic = names.getOrDefault("--topic", "");
        String application = names.getOrDefault("--application-id", "");
        Stream<List<Grant>> grants =
                switch (this) {
                    case PRODUCER ->
                            Stream.of(
                                    on(TOPIC, topic, pattern, WRITE, CREATE),
                                    on(
                                            TRANSACTIONAL_ID,
                                            names.getOrDefault("--transactional-id", ""),
                                            pattern,
                                            WRITE));
                    case CONSUMER ->
                            Stream.of(
                                    on(TOPIC, topic, pattern, READ),
                                    on(GROUP, names.getOrDefault("--group", ""), pattern, READ));
                    case QUEUE ->
                            Stream.of(
                                    on(TOPIC, topic, pattern, READ),
                                    ofOwner(names.getOrDefault("--group", ""), pattern));
                    case WEBHOOK ->
                            Stream.of(
                                    on(TOPIC, topic, pattern, READ),
                                    ofOwner(webhookGroups(topic, pattern), PREFIXED));
                    // Streams derives the names of internal topics and transactions from its id.
                    case STREAMS ->
                            Stream.of(
                                    on(TOPIC, topic, pattern, READ),
                                    on(
                                            TOPIC,
                                            names.getOrDefault("--output-topic", ""),
                                            pattern,
                                            WRITE),
                                    on(
                                            TOPIC,
                                            application + "-",
                                            PREFIXED,
                                            READ,
                                            WRITE,
                                            CREATE,
                                            DELETE,
                                            DESCRIBE_CONFIGS),
                                    on(GROUP, application, LITERAL, READ),
                                    on(TRANSACTIONAL_ID, application + "-", PREFIXED, WRITE));
                    case OPERATOR ->
                            Stream.of(
                                    on(
                                            CLUSTER,
                                            Resource.CLUSTER_NAME,
                                            LITERAL,
                                            DESCRIBE,
                                            DESCRIBE_CONFIGS),
                                    on(TOPIC, "*", LITERAL, DESCRIBE, DESCRIBE_CONFIGS),
                                    on(GROUP, "*", LITERAL, DESCRIBE, DESCRIBE_CONFIGS),
                                    on(TRANSACTIONAL_ID, "*", LITERAL, DESCRIBE));
                };
        return grants.flatMap(List::stream).toList();
    }

    private static List<Grant> ofOwner(String group, PatternType pattern) {
        return on(GROUP, group, pattern, READ, DELETE, ALTER_CONFIGS);
    }

    /** The prefix of the groups {@code webhook:TOPIC:NAME}. */
    private static String webhookGroups(String topic, PatternType pattern) {
        return Webhook.Id.GROUP_PREFIX
                + (pattern == PREFIXED ? topic : topic.equals("*") ? "" : topic + ":");
    }

    /** Empty for the empty name of an option that was not given. */
    private static List<Grant> on(
            ResourceType type, String name, PatternType pattern, AclOperation... operations) {
        return name.isEmpty()
                ? List.of()
                : Arrays.stream(operations)
                        .map(each -> new Grant(new ResourcePattern(type, name, pattern), each))
                        .toList();
    }
}
