package io.taffrail.gateway.admin;

import io.taffrail.gateway.admin.Resources.Link;
import io.taffrail.gateway.admin.Resources.ListMetadata;
import io.taffrail.gateway.admin.Resources.Metadata;
import io.taffrail.gateway.origin.ClientAddress;
import io.taffrail.gateway.rest.peer.PathSegment;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The URLs and resource names of a cluster's resources, as seen by the requesting client. Behind a
 * proxy, the URLs begin with the proxy's host and path.
 */
final class Addresses {

    private final String base;
    private final String clusterId;

    private Addresses(String base, String clusterId) {
        this.base = base;
        this.clusterId = clusterId;
    }

    static Addresses of(HttpServletRequest request, String clusterId) {
        return new Addresses(ClientAddress.base(request) + "/v3/clusters", clusterId);
    }

    /** The URL of the cluster list. */
    String clusters() {
        return base;
    }

    /** The URL of a resource. Each path segment is escaped. */
    String of(Object... parts) {
        var address = new StringBuilder(base).append('/').append(clusterId);
        for (Object part : parts) {
            address.append('/').append(PathSegment.of(part.toString()));
        }
        return address.toString();
    }

    Link link(Object... parts) {
        return new Link(of(parts));
    }

    ListMetadata list(Object... parts) {
        return new ListMetadata(of(parts), null);
    }

    Metadata cluster() {
        return new Metadata(of(), "crn:///kafka=" + clusterId);
    }

    Metadata broker(int id) {
        return new Metadata(of("brokers", id), "crn:///kafka=" + clusterId + "/broker=" + id);
    }

    Metadata brokerConfig(int broker, String name) {
        return new Metadata(
                of("brokers", broker, "configs", name),
                "crn:///kafka=" + clusterId + "/broker=" + broker + "/config=" + name);
    }

    Metadata clusterConfig(String name) {
        return new Metadata(
                of("broker-configs", name), "crn:///kafka=" + clusterId + "/broker-config=" + name);
    }

    Metadata topic(String name) {
        return new Metadata(of("topics", name), topicName(name));
    }

    Metadata topicDefinitions() {
        return new Metadata(
                of("topic-definitions"), "crn:///kafka=" + clusterId + "/topic-definitions");
    }

    Metadata topicConfig(String topic, String name) {
        return new Metadata(
                of("topics", topic, "configs", name), topicName(topic) + "/config=" + name);
    }

    Metadata partition(String topic, int partition) {
        return new Metadata(
                of("topics", topic, "partitions", partition),
                topicName(topic) + "/partition=" + partition);
    }

    Metadata replica(String topic, int partition, int broker) {
        return new Metadata(
                of("topics", topic, "partitions", partition, "replicas", broker),
                topicName(topic) + "/partition=" + partition + "/replica=" + broker);
    }

    Metadata reassignment(String topic, int partition) {
        return new Metadata(
                of("topics", topic, "partitions", partition, "reassignment"),
                topicName(topic) + "/partition=" + partition + "/reassignment");
    }

    Metadata drain(int broker) {
        return new Metadata(
                of("brokers", broker, "drain"),
                "crn:///kafka=" + clusterId + "/broker=" + broker + "/drain");
    }

    Metadata erasure(String id) {
        return new Metadata(of("erasures", id), "crn:///kafka=" + clusterId + "/erasure=" + id);
    }

    Metadata quorum() {
        return new Metadata(of("quorum"), "crn:///kafka=" + clusterId + "/quorum");
    }

    Metadata user(String name) {
        return new Metadata(of("users", name), "crn:///kafka=" + clusterId + "/user=" + name);
    }

    Metadata apiKey(String id) {
        return new Metadata(of("api-keys", id), "crn:///kafka=" + clusterId + "/api-key=" + id);
    }

    Metadata group(String group) {
        return new Metadata(of("consumer-groups", group), groupName(group));
    }

    Metadata consumer(String group, String consumer) {
        return new Metadata(
                of("consumer-groups", group, "consumers", consumer),
                groupName(group) + "/consumer=" + consumer);
    }

    Metadata assignment(String group, String consumer, String topic, int partition) {
        return new Metadata(
                of(
                        "consumer-groups",
                        group,
                        "consumers",
                        consumer,
                        "assignments",
                        topic,
                        "partitions",
                        partition),
                groupName(group)
                        + "/consumer="
                        + consumer
                        + "/assignment="
                        + topic
                        + "/partition="
                        + partition);
    }

    Metadata lag(String group, String topic, int partition) {
        return new Metadata(
                of("consumer-groups", group, "lags", topic, "partitions", partition),
                groupName(group) + "/lag=" + topic + "/partition=" + partition);
    }

    Metadata lagSummary(String group) {
        return new Metadata(
                of("consumer-groups", group, "lag-summary"), groupName(group) + "/lag-summary");
    }

    Metadata transaction(String id) {
        return new Metadata(
                of("transactions", id), "crn:///kafka=" + clusterId + "/transaction=" + id);
    }

    Metadata partitionTransaction(String topic, int partition, long producer) {
        return new Metadata(
                of("topics", topic, "partitions", partition, "transactions", producer),
                topicName(topic) + "/partition=" + partition + "/transaction=" + producer);
    }

    Metadata offsets(String group) {
        return new Metadata(of("consumer-groups", group, "offsets"), groupName(group) + "/offsets");
    }

    private String groupName(String group) {
        return "crn:///kafka=" + clusterId + "/consumer-group=" + group;
    }

    private String topicName(String topic) {
        return "crn:///kafka=" + clusterId + "/topic=" + topic;
    }
}
