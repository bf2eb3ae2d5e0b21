package io.taffrail.protocol.api;

import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * ListConfigResources 0–1 (KIP-714, KIP-1142): the resources that have a configuration. Version 0
 * lists only client metrics subscriptions, of which there are none.
 */
public final class ListConfigResourcesHandler implements ApiHandler {

    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte CLIENT_METRICS = 16;
    private static final byte GROUP = 32;
    private static final List<Byte> ALL = List.of(TOPIC, BROKER, CLIENT_METRICS, GROUP);

    private final Supplier<MetadataImage> images;

    public ListConfigResourcesHandler(Supplier<MetadataImage> images) {
        this.images = images;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.LIST_CONFIG_RESOURCES, 0, 1);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ListConfigResourcesRequestData.class);
        var response = new ListConfigResourcesResponseData();
        boolean isMetricsOnly = exchange.version() == 0;
        List<Byte> types =
                isMetricsOnly
                        ? List.of(CLIENT_METRICS)
                        : request.resourceTypes().isEmpty() ? ALL : request.resourceTypes();
        MetadataImage image = images.get();
        for (byte type : types) {
            if (!ALL.contains(type)) {
                exchange.respond(
                        new ListConfigResourcesResponseData()
                                .setErrorCode(Errors.UNSUPPORTED_VERSION.code()));
                return;
            }
            names(image, type)
                    .forEach(name ->
                            response.configResources()
                                    .add(
                                            new ListConfigResourcesResponseData.ConfigResource()
                                                    .setResourceType(type)
                                                    .setResourceName(name)));
        }
        exchange.respond(response);
    }

    private static Stream<String> names(MetadataImage image, byte type) {
        return switch (type) {
            case TOPIC -> image.topics().stream().map(TopicImage::name);
            case BROKER ->
                    image.nodes().stream()
                            .filter(node -> node.role() == NodeRole.BROKER)
                            .map(NodeImage::id)
                            .map(id -> Integer.toString(id));
            case GROUP ->
                    image.configuredResources().stream()
                            .filter(resource -> resource.type() == ConfigResource.Type.GROUP)
                            .map(ConfigResource::name);
            default -> Stream.empty();
        };
    }
}
