package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.filter.FieldSource;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.produce.NewRecord;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The option {@code key_from} with a header or a JSON pointer. */
public record KeySource(HttpCall call, FieldSource source) {

    static final String OPTION = "key_from";

    /** Null if the option is absent, or names an attribute of a CloudEvent. */
    static @Nullable KeySource of(HttpCall call) {
        String text = call.query(OPTION);
        if (text == null || !FieldSource.isMeant(text)) {
            return null;
        }
        try {
            return new KeySource(call, FieldSource.parse(OPTION, text));
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.badRequest(String.valueOf(e.getMessage())));
        }
    }

    /** Names the record of a batch that lacks its key. */
    static NewRecord naming(String unit, long number, Supplier<NewRecord> record) {
        try {
            return record.get();
        } catch (ProblemException withoutKey) {
            throw new ProblemException(
                    Problem.badRequest(unit + " " + number + ": " + withoutKey.problem().detail()));
        }
    }

    /**
     * @throws ProblemException if the request or the value lacks the key
     */
    byte[] keyOf(byte @Nullable [] value) {
        byte[] text = source.read(call::header, source.isHeader() ? null : FieldSource.json(value));
        if (text == null) {
            throw new ProblemException(
                    Problem.badRequest(
                            (source.isHeader()
                                            ? "key_from is %s, but the request lacks that header: send it, or omit key_from"
                                            : "key_from is %s, but the value is not JSON with a string, number or Boolean there: add the field, or omit key_from")
                                    .formatted(source)));
        }
        return ProduceRequest.inKeyFormat(call, text);
    }
}
