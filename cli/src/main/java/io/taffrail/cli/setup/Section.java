package io.taffrail.cli.setup;

import static io.taffrail.cli.setup.Field.Type.COUNT;
import static io.taffrail.cli.setup.Field.Type.FLAG;
import static io.taffrail.cli.setup.Field.Type.HEADERS;
import static io.taffrail.cli.setup.Field.Type.NAME;
import static io.taffrail.cli.setup.Field.Type.NUMBER;
import static io.taffrail.cli.setup.Field.Type.OPTION;
import static io.taffrail.cli.setup.Field.Type.REFERENCES;
import static io.taffrail.cli.setup.Field.Type.SETTINGS;
import static io.taffrail.cli.setup.Field.Type.TEXT;
import static io.taffrail.cli.setup.Field.Type.TEXTS;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The sections of the set-up file with their fields, in the order in which they are applied. */
@SuppressWarnings("ImmutableEnumChecker")
enum Section {
    TOPICS(
            "topic",
            List.of("name"),
            List.of(
                    Field.of("name", NAME, "The topic's name."),
                    Field.of("partitions", COUNT, "The partition count, which can only grow."),
                    Field.of(
                            "replicas",
                            COUNT,
                            "The replication factor, which a run cannot change."),
                    Field.of("settings", SETTINGS, "Topic settings, such as retention.ms."))),
    USER_GROUPS(
            "user group",
            List.of("name"),
            List.of(
                    Field.of("name", NAME, "The name, which ACLs write as Group:NAME."),
                    Field.of("members", TEXTS, "User names."))),
    ACLS(
            "ACL",
            List.of(),
            List.of(
                    Field.of("principal", NAME, "User:NAME, Group:NAME or User:*."),
                    Field.of(
                            "resource_type",
                            TEXT,
                            "The resource's type.",
                            "TOPIC",
                            "GROUP",
                            "CLUSTER",
                            "TRANSACTIONAL_ID",
                            "DELEGATION_TOKEN",
                            "USER"),
                    Field.of("resource_name", TEXT, "Its name, its prefix, or * for all."),
                    Field.of("pattern_type", TEXT, "LITERAL by default.", "LITERAL", "PREFIXED"),
                    Field.of(
                            "operation",
                            TEXTS,
                            "One or more operations.",
                            "ALL",
                            "READ",
                            "WRITE",
                            "CREATE",
                            "DELETE",
                            "ALTER",
                            "DESCRIBE",
                            "CLUSTER_ACTION",
                            "DESCRIBE_CONFIGS",
                            "ALTER_CONFIGS",
                            "IDEMPOTENT_WRITE",
                            "CREATE_TOKENS",
                            "DESCRIBE_TOKENS",
                            "TWO_PHASE_COMMIT"),
                    Field.of("permission", TEXT, "ALLOW by default.", "ALLOW", "DENY"),
                    Field.of("host", TEXT, "An IP address or range. By default, any."),
                    Field.of(
                            "preset",
                            TEXTS,
                            "Presets, instead of a resource and operations.",
                            "producer",
                            "consumer",
                            "queue",
                            "webhook",
                            "streams",
                            "operator"),
                    Field.of("topic", TEXT, "The topic of a preset."),
                    Field.of("group", TEXT, "The group of a preset."),
                    Field.of("transactional_id", TEXT, "For the preset producer."),
                    Field.of("application_id", TEXT, "For the preset streams."),
                    Field.of("output_topic", TEXT, "For the preset streams."))),
    QUOTAS(
            "quota",
            List.of("user", "client_id", "ip"),
            List.of(
                    Field.of("user", TEXT, "A user name, or <default>."),
                    Field.of("client_id", TEXT, "A client id, or <default>."),
                    Field.of("ip", TEXT, "An IP address, or <default>."),
                    Field.of("quotas", SETTINGS, "Quotas, such as producer_byte_rate."))),
    SCHEMAS(
            "schema",
            List.of(),
            List.of(
                    Field.of("subject", NAME, "The subject. Repeat it for each version."),
                    Field.of(
                            "compatibility",
                            OPTION,
                            "The subject's level from this entry on.",
                            "NONE",
                            "BACKWARD",
                            "BACKWARD_TRANSITIVE",
                            "FORWARD",
                            "FORWARD_TRANSITIVE",
                            "FULL",
                            "FULL_TRANSITIVE"),
                    Field.of(
                            "schemaType", TEXT, "Detected by default.", "AVRO", "JSON", "PROTOBUF"),
                    Field.of("schema", TEXT, "The schema's text."),
                    Field.of("file", TEXT, "A file with the schema, relative to this file."),
                    Field.of("references", REFERENCES, "The schemas that it refers to."),
                    Field.of("metadata", TEXT, "The registry's metadata object, as JSON text."),
                    Field.of("ruleSet", TEXT, "The registry's rule set, as JSON text."))),
    QUEUES(
            "queue",
            List.of("topic", "group"),
            withDelivery(
                    Field.of("topic", NAME, "The topic."),
                    Field.of("group", NAME, "The queue's share group."))),
    WEBHOOKS(
            "webhook",
            List.of("topic", "name"),
            withDelivery(
                    Field.of("topic", NAME, "The topic."),
                    Field.of("name", NAME, "The webhook's name."),
                    Field.of("url", TEXT, "The endpoint."),
                    Field.of("targets", FLAG, "Whether each key has its own target instead."),
                    Field.of("secret", TEXT, "The signing secret. A changed one is rotated."),
                    Field.of("headers", HEADERS, "All additional headers of each request."),
                    Field.of("body", TEXT, "What a request contains.", "record", "value"),
                    Field.of("concurrency", COUNT, "The limit of requests in flight."))),
    INBOUND(
            "inbound endpoint",
            List.of("topic", "name"),
            List.of(
                    Field.of("topic", NAME, "The topic."),
                    Field.of("name", NAME, "The endpoint's name."),
                    Field.of("sender", NAME, "Such as github, stripe, hmac or url."),
                    Field.of("secret", TEXT, "The secret. A changed one is rotated."),
                    Field.of("key_from", OPTION, "header:NAME or a JSON pointer."),
                    Field.of("type_from", OPTION, "The source of the event type."),
                    Field.of("id_from", OPTION, "The source of the delivery id, for hmac and url."),
                    Field.of("public_url", OPTION, "What precedes /inbound in the sender's URL."),
                    Field.of("keep_headers", TEXTS, "The HTTP headers to store."),
                    Field.of("paused", FLAG, "Whether deliveries get status 503."),
                    Field.of("rate_max", COUNT, "Requests per second at each gateway."),
                    Field.of("signature_header", OPTION, "For hmac: the signature's header."),
                    Field.of("signature_prefix", OPTION, "For hmac: what precedes a signature."),
                    Field.of("signature_algorithm", OPTION, "For hmac: sha256, sha1 or sha512."),
                    Field.of("signature_encoding", OPTION, "For hmac: hex or base64."),
                    Field.of("secret_encoding", OPTION, "For hmac: text, hex or base64."),
                    Field.of("signed_content", OPTION, "For hmac: such as {timestamp}.{body}."),
                    Field.of("timestamp_header", OPTION, "For hmac: the header with the time."),
                    Field.of("timestamp_prefix", OPTION, "For hmac: what precedes the time."))),
    CONNECTORS(
            "connector",
            List.of("name"),
            List.of(
                    Field.of("name", NAME, "The connector's name."),
                    Field.of("config", SETTINGS, "Its settings, such as connector.class."),
                    Field.of(
                            "initial_state",
                            TEXT,
                            "The state of a new connector.",
                            "RUNNING",
                            "PAUSED",
                            "STOPPED")));

    /** A top-level field with this prefix only holds anchors. */
    static final String EXTENSION_PREFIX = "x-";

    private final String noun;
    private final List<String> identity;
    private final List<Field> fields;

    Section(String noun, List<String> identity, List<Field> fields) {
        this.noun = noun;
        this.identity = identity;
        this.fields = fields;
    }

    private static List<Field> withDelivery(Field... own) {
        return Stream.concat(
                        Stream.of(own),
                        Stream.of(
                                Field.of("filter", TEXTS, "Conditions that records must meet."),
                                Field.of(
                                        "rate_limit",
                                        NUMBER,
                                        "Records per second; 0 for no limit."),
                                Field.of(
                                        "keep_unread",
                                        FLAG,
                                        "Whether the topic's own retention waits for it."),
                                Field.of(
                                        "configs",
                                        SETTINGS,
                                        "Settings of its group, such as share.ordering.")))
                .toList();
    }

    /** Its name in the file. */
    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    String noun() {
        return noun;
    }

    /** The fields in which any two entries must differ; empty if entries can repeat. */
    List<String> identity() {
        return identity;
    }

    List<Field> fields() {
        return fields;
    }
}
