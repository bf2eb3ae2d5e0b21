package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an {@link AppendOutcome}. Version 0: error code (0 none), message, outcome (0 appended, 1
 * changed, 2 read again), and its offset and timestamp, or -1. After an error the last three are
 * meaningless.
 */
public record AppendIfResponse(short errorCode, @Nullable String message, AppendOutcome outcome)
        implements FieldMessage {

    private static final int APPENDED = 0;

    private static final int CHANGED = 1;

    private static final int READ_AGAIN = 2;

    public static AppendIfResponse of(AppendOutcome outcome) {
        return new AppendIfResponse((short) 0, null, outcome);
    }

    public static AppendIfResponse error(short code, String message) {
        return new AppendIfResponse(code, message, new AppendOutcome.ReadAgain());
    }

    void write(FieldWriter out) {
        out.number(errorCode);
        out.nullableText(message);
        switch (outcome) {
            case AppendOutcome.Appended(long offset, long logAppendTimeMs) ->
                    write(out, APPENDED, offset, logAppendTimeMs);
            case AppendOutcome.Changed(long offset) -> write(out, CHANGED, offset, -1);
            case AppendOutcome.ReadAgain() -> write(out, READ_AGAIN, -1, -1);
        }
    }

    private static void write(FieldWriter out, int outcomeCode, long offset, long timeMs) {
        out.number(outcomeCode);
        out.number(offset);
        out.number(timeMs);
    }

    static AppendIfResponse read(FieldReader in) {
        short errorCode = (short) in.integer();
        String message = in.nullableText();
        int outcomeCode = in.integer();
        long offset = in.number();
        long timeMs = in.number();
        AppendOutcome outcome =
                switch (outcomeCode) {
                    case APPENDED -> new AppendOutcome.Appended(offset, timeMs);
                    case CHANGED -> new AppendOutcome.Changed(offset);
                    default -> new AppendOutcome.ReadAgain();
                };
        return new AppendIfResponse(errorCode, message, outcome);
    }
}
