package io.taffrail.protocol.wire;

import java.util.List;

/** The next ranges, oldest first, and the request that continues after them. */
public record ExpiredOffsetsResponse(ExpiredOffsetsRequest next, List<ExpiredRange> ranges)
        implements FieldMessage {}
