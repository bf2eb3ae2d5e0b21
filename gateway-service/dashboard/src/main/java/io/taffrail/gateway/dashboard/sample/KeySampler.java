package io.taffrail.gateway.dashboard.sample;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.dashboard.sample.KeyViews.KeySample;
import io.taffrail.gateway.dashboard.sample.KeyViews.SampledPartition;
import io.taffrail.gateway.dashboard.sample.NewestRecords.Sample;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.gateway.schema.KnownSchemas;
import java.util.Map;
import java.util.TreeMap;

/** Counts the newest records of a topic by key. */
public final class KeySampler {

    public static final int RECORDS_MAX = 10_000;

    private static final int TOP_KEYS = 20;

    private final NewestRecords newest;

    private final KnownSchemas schemas;

    /**
     * @param schemas the schemas that keys may use
     */
    public KeySampler(NewestRecords newest, KnownSchemas schemas) {
        this.newest = newest;
        this.schemas = schemas;
    }

    /**
     * Takes at most two seconds.
     *
     * @param recordsMax the number of records to read, from 1 to {@link #RECORDS_MAX}
     */
    public CallResult<KeySample> sample(String topic, int recordsMax) throws InterruptedException {
        var tally = new KeyTally(DataDecoder.ofKeys(schemas, topic));
        CallResult<Sample> read =
                newest.read(
                        topic,
                        recordsMax,
                        (partition, record) ->
                                tally.add(
                                        partition,
                                        record.key(),
                                        record,
                                        Math.max(0, record.valueLength()),
                                        record.timestamp()));
        return switch (read) {
            case CallResult.Success<Sample>(Sample sample) ->
                    CallResult.of(view(topic, recordsMax, sample, tally));
            case CallResult.Failure<Sample> rejected -> CallResult.failure(rejected.rejected());
        };
    }

    private static KeySample view(String topic, int recordsMax, Sample sample, KeyTally tally) {
        Map<Integer, SampledPartition> byId = new TreeMap<>();
        sample.parts().forEach(part -> byId.put(part.partition.partition(), part.view()));
        return new KeySample(
                topic,
                recordsMax,
                tally.records(),
                tally.bytes(),
                tally.withoutKey(),
                tally.distinctKeys(),
                tally.oldestMs(),
                tally.newestMs(),
                sample.parts().stream().allMatch(SampledPart::isWhole),
                sample.stopped(),
                sample.tookMs(),
                tally.top(TOP_KEYS),
                byId);
    }
}
