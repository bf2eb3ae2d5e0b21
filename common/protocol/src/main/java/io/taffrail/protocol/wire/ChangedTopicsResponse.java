package io.taffrail.protocol.wire;

import java.util.List;

/**
 * The topics whose logs, offsets or leadership may have changed on a broker.
 *
 * @param startedMs identifies the broker's run, within which versions increase
 */
public record ChangedTopicsResponse(long startedMs, long version, List<String> topics)
        implements FieldMessage {

    public ChangedTopicsRequest next() {
        return new ChangedTopicsRequest(startedMs, version);
    }
}
