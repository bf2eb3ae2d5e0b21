package io.taffrail.protocol.wire;

import java.util.List;

/** A list of {@link GroupRebalances}. Version 0: their fields in order, the cause as its number. */
public record GroupRebalancesResponse(List<GroupRebalances> groups) implements FieldMessage {}
