package io.taffrail.gateway.cloudevents;

import io.taffrail.protocol.records.RecordHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event in binary mode: its data is the body, and its attributes are headers. The HTTP header
 * {@code ce-id} becomes the record header {@code ce_id}, and Content-Type is the type of the data.
 */
public final class BinaryEvent {

    /** The prefix of an HTTP header, in lower case. */
    public static final String HTTP_PREFIX = "ce-";

    static final String RECORD_PREFIX = "ce_";
    static final String CONTENT_TYPE = "content-type";

    private BinaryEvent() {}

    /**
     * @param headers lower-case names without the prefix, and values as the container returns them:
     *     one character for each byte
     * @param contentType the type of the body, or null
     * @param body null if there is none
     */
    public static ReceivedEvent read(
            List<Map.Entry<String, String>> headers,
            @Nullable String contentType,
            byte @Nullable [] body)
            throws BadEvent {
        var attributes = new Attributes();
        for (Map.Entry<String, String> header : headers) {
            if (header.getKey().equals(Attributes.DATA_CONTENT_TYPE)) {
                throw new BadEvent(
                        "in binary mode, Content-Type carries datacontenttype: omit ce-datacontenttype");
            }
            attributes.put(header.getKey(), HeaderText.decode(header.getKey(), header.getValue()));
        }
        if (contentType != null) {
            attributes.put(Attributes.DATA_CONTENT_TYPE, contentType);
        }
        return of(attributes.complete(), body);
    }

    /**
     * @param data null for an event without data
     */
    static ReceivedEvent of(Map<String, String> attributes, byte @Nullable [] data) {
        List<RecordHeader> stored = new ArrayList<>();
        attributes.forEach((name, value) -> {
            boolean isType = name.equals(Attributes.DATA_CONTENT_TYPE);
            stored.add(ReceivedEvent.header(isType ? CONTENT_TYPE : RECORD_PREFIX + name, value));
        });
        return new ReceivedEvent(attributes, data, stored);
    }
}
