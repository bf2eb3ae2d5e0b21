package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.Loss;
import java.util.List;

/** A gateway reports losses or dismisses reports. The response is that of ChangeApiKey. */
public record ChangeLossesRequest(List<Loss> added, List<Loss.Key> dismissed)
        implements FieldMessage {}
