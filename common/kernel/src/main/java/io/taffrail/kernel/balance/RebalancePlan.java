package io.taffrail.kernel.balance;

import java.util.List;

/**
 * The result of {@link RebalancePlanner}.
 *
 * @param unplaced partitions that need a new replica for which no broker qualifies; they stay as
 *     they are
 */
public record RebalancePlan(List<Move> moves, List<Partition> unplaced) {

    /** What a plan may do with a broker. */
    public enum Use {
        /** It receives and gives up replicas. */
        OPEN,
        /** It keeps its replicas and receives none. */
        FIXED,
        /** It gives up all replicas. */
        LEAVING
    }

    /**
     * @param rack empty for none
     * @param freeBytes how much the plan may copy to it. Replicas that it gives up do not add to
     *     this, because all moves run at once
     */
    public record Broker(int id, String rack, long freeBytes, Use use) {}

    /**
     * @param replicas the preferred leader first; a broker that is not listed counts as leaving
     * @param replicationFactor at least the number of replicas
     * @param isMovable false if it only counts toward the load of its brokers
     */
    public record Partition(
            String topic,
            int partition,
            List<Integer> replicas,
            long bytes,
            int replicationFactor,
            boolean isMovable) {

        public String name() {
            return topic + "-" + partition;
        }
    }

    /** New replicas for a partition, or only a new order. */
    public record Move(Partition partition, List<Integer> target) {

        public List<Integer> added() {
            return target.stream().filter(id -> !partition.replicas.contains(id)).toList();
        }

        public long bytes() {
            return partition.bytes * added().size();
        }
    }

    /** The bytes that the plan copies. */
    public long bytes() {
        return moves.stream().mapToLong(Move::bytes).sum();
    }
}
