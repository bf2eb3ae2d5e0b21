package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.json.JsonBytes;
import java.util.Collection;

/** The field {@code partitions} of the messages {@code assigned} and {@code revoked}. */
public final class PartitionList {

    private PartitionList() {}

    /** Continues an open object that already has a field. */
    public static JsonBytes append(JsonBytes out, Collection<TopicPartition> partitions) {
        out.ascii(",\"partitions\":[");
        boolean isFirst = true;
        for (TopicPartition partition : partitions) {
            out.ascii(isFirst ? "{\"topic\":" : ",{\"topic\":").string(partition.topic());
            out.ascii(",\"partition\":").number(partition.partition()).raw((byte) '}');
            isFirst = false;
        }
        return out.raw((byte) ']');
    }
}
