package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.ReplicaReport;
import java.util.List;
import org.apache.kafka.common.protocol.Message;

/** A broker reports the state of replicas. Version 0: node id, node epoch, list of reports. */
public final class ReportReplicasRequest extends FieldMessage {

    private int nodeId;
    private long nodeEpoch;
    private List<ReplicaReport> reports = List.of();

    public ReportReplicasRequest() {
        super(ApiCatalog.REPORT_REPLICAS);
    }

    public ReportReplicasRequest(int nodeId, long nodeEpoch, List<ReplicaReport> reports) {
        this();
        this.nodeId = nodeId;
        this.nodeEpoch = nodeEpoch;
        this.reports = List.copyOf(reports);
    }

    public int nodeId() {
        return nodeId;
    }

    public long nodeEpoch() {
        return nodeEpoch;
    }

    public List<ReplicaReport> reports() {
        return reports;
    }

    @Override
    void write(FieldWriter out) {
        out.number(nodeId);
        out.number(nodeEpoch);
        out.list(reports, report -> report.write(out));
    }

    @Override
    void read(FieldReader in) {
        nodeId = in.integer();
        nodeEpoch = in.number();
        reports = in.list(() -> ReplicaReport.read(in));
    }

    @Override
    public Message duplicate() {
        return new ReportReplicasRequest(nodeId, nodeEpoch, reports);
    }
}
