package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.util.List;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/** The response to a {@link StrayLogsRequest}. Version 0: error code, message, count, list. */
public final class StrayLogsResponse extends FieldMessage {

    /**
     * A directory that is not the log of a replica.
     *
     * @param topic as in the directory's name; null, with partition -1, if the name has none
     * @param baseOffset of the first segment, or -1 if the directory is not a log
     */
    public record Stray(
            String path, @Nullable String topic, int partition, long baseOffset, long sizeBytes) {

        public boolean isLog() {
            return baseOffset >= 0;
        }
    }

    private short errorCode;
    private @Nullable String errorMessage;
    private int count;
    private List<Stray> strays;

    public StrayLogsResponse() {
        this(0, List.of());
    }

    public StrayLogsResponse(int count, List<Stray> strays) {
        super(ApiCatalog.STRAY_LOGS);
        this.count = count;
        this.strays = strays;
    }

    public static StrayLogsResponse error(short errorCode, @Nullable String errorMessage) {
        var response = new StrayLogsResponse();
        response.errorCode = errorCode;
        response.errorMessage = errorMessage;
        return response;
    }

    public short errorCode() {
        return errorCode;
    }

    public @Nullable String errorMessage() {
        return errorMessage;
    }

    public int count() {
        return count;
    }

    /** Empty unless the action was LIST. */
    public List<Stray> strays() {
        return strays;
    }

    @Override
    void write(FieldWriter out) {
        out.number(errorCode);
        out.nullableText(errorMessage);
        out.number(count);
        out.list(
                strays,
                stray -> {
                    out.text(stray.path());
                    out.nullableText(stray.topic());
                    out.number(stray.partition());
                    out.number(stray.baseOffset());
                    out.number(stray.sizeBytes());
                });
    }

    @Override
    void read(FieldReader in) {
        errorCode = (short) in.integer();
        errorMessage = in.nullableText();
        count = in.integer();
        strays =
                in.list(() ->
                        new Stray(
                                in.text(),
                                in.nullableText(),
                                in.integer(),
                                in.number(),
                                in.number()));
    }

    @Override
    public Message duplicate() {
        return errorCode == 0
                ? new StrayLogsResponse(count, strays)
                : error(errorCode, errorMessage);
    }
}
