package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.ErasureReport;
import io.taffrail.kernel.metadata.ErasureRequest;
import java.util.List;

/**
 * A gateway starts erasures, or a broker reports its progress. The response is that of
 * ChangeApiKey.
 */
public record ChangeErasuresRequest(List<ErasureRequest> started, List<ErasureReport> reports)
        implements FieldMessage {}
