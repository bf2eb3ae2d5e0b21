package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.util.List;
import org.apache.kafka.common.protocol.Message;

/** Version 0: error code (0 none), and for each report the partition epoch after it, or -1. */
public final class ReportReplicasResponse extends FieldMessage {

    private short errorCode;
    private List<Integer> partitionEpochs = List.of();

    public ReportReplicasResponse() {
        super(ApiCatalog.REPORT_REPLICAS);
    }

    public ReportReplicasResponse(short errorCode, List<Integer> partitionEpochs) {
        this();
        this.errorCode = errorCode;
        this.partitionEpochs = List.copyOf(partitionEpochs);
    }

    public short errorCode() {
        return errorCode;
    }

    /** Empty after an error. */
    public List<Integer> partitionEpochs() {
        return partitionEpochs;
    }

    @Override
    void write(FieldWriter out) {
        out.number(errorCode);
        out.numbers(partitionEpochs);
    }

    @Override
    void read(FieldReader in) {
        errorCode = (short) in.integer();
        partitionEpochs = in.numbers();
    }

    @Override
    public Message duplicate() {
        return new ReportReplicasResponse(errorCode, partitionEpochs);
    }
}
