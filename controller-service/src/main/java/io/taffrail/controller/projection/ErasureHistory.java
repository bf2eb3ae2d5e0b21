package io.taffrail.controller.projection;

import io.taffrail.controller.projection.MetadataHistory.Description;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureProgressed;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureRecorded;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.LinkedHashMap;
import java.util.List;

/** Describes the start and the completion of an erasure, once for each topic and without keys. */
final class ErasureHistory {

    private ErasureHistory() {}

    static List<Description> describe(ErasureEvent event, MetadataImage before) {
        return switch (event) {
            case ErasureRecorded(Erasure erasure) -> ofTopics("ERASURE_STARTED", erasure.request());
            case ErasureProgressed e
                    when e.progress().isComplete()
                            && before.erasures().find(e.sequence()) instanceof Erasure erasure ->
                    ofTopics("ERASURE_COMPLETED", erasure.request());
            default -> List.of();
        };
    }

    private static List<Description> ofTopics(String kind, ErasureRequest request) {
        var facts = new LinkedHashMap<String, Object>();
        facts.put("erasure", request.id().toString());
        facts.put("keys", request.keyCount());
        facts.put("requestedBy", MetadataHistory.truncated(request.principal(), 200));
        return request.topics().stream()
                .map(ErasedTopic::name)
                .map(Companion::ownerOf)
                .distinct()
                .map(topic -> new Description(kind, "TOPIC", topic, topic, null, null, null, facts))
                .toList();
    }
}
