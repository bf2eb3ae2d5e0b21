package io.taffrail.broker.api;

import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.MetadataEvent.GroupListChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TokenSecretChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ExportMetadataResponse;
import io.taffrail.protocol.wire.ExportMetadataResponse.Setting;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/** ExportMetadata 0, a Taffrail API. The image has every change that preceded the request. */
record ExportMetadataHandler(ControllerLink link, Function<MetadataImage, EffectiveConfigs> configs)
        implements ApiHandler {

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.EXPORT_METADATA);
    }

    @Override
    public void handle(Exchange exchange) {
        link.refresh()
                .thenAccept(isCurrent ->
                        exchange.respond(
                                isCurrent
                                        ? export(link.image())
                                        : ExportMetadataResponse.error(
                                                Errors.NOT_CONTROLLER.code(),
                                                "no controller is responding")));
    }

    private ExportMetadataResponse export(MetadataImage image) {
        EffectiveConfigs effective = configs.apply(image);
        List<Setting> defaults =
                TopicConfigs.all().keys().stream()
                        .map(key ->
                                new Setting(
                                        key.name(), effective.topicValue(Map.of(), key).value()))
                        .toList();
        // Sessions and browser tokens do not outlive their cluster.
        MetadataImage exported = image.evolve(new TokenSecretChanged(null), image.appliedIndex());
        for (String id : image.access().groupLists().keySet()) {
            exported = exported.evolve(new GroupListChanged(id, null), image.appliedIndex());
        }
        return new ExportMetadataResponse(
                Errors.NONE.code(), null, ImageCodec.encode(exported), defaults);
    }
}
