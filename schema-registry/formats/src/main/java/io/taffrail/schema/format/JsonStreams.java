package io.taffrail.schema.format;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/** The parser and generator settings for the JSON of records. */
final class JsonStreams {

    static final JsonFactory FACTORY =
            JsonFactory.builder()
                    // JSON is always UTF-8 here, so that parser locations are offsets in the input
                    // bytes.
                    .disable(TokenStreamFactory.Feature.CHARSET_DETECTION)
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNestingDepth(CodecLimits.JSON_DEPTH_MAX)
                                    .build())
                    .streamWriteConstraints(
                            StreamWriteConstraints.builder()
                                    .maxNestingDepth(CodecLimits.JSON_DEPTH_MAX)
                                    .build())
                    .build();

    private JsonStreams() {}

    static SchemaViolation violation(JacksonException e) {
        return new SchemaViolation(
                "the record is not valid JSON" + location(e) + reason(e.getOriginalMessage()));
    }

    /** The parser's message, without its own description of where the object started. */
    static String reason(String message) {
        int place = message.indexOf(" (start marker at ");
        return place < 0 ? message : message.substring(0, place);
    }

    /** The location of a syntax error, for messages. */
    static String location(JacksonException e) {
        TokenStreamLocation at = e.getLocation();
        return at == null || at.getLineNr() < 1
                ? ": "
                : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + "): ";
    }

    /** A size-limited buffer for JSON output. */
    static final class Output extends ByteArrayOutputStream implements Appendable {

        private final long bytesMax;

        /**
         * @param givenBytes the size of the record
         */
        Output(int givenBytes) {
            this(2 * Math.min(givenBytes, 1 << 20) + 64, CodecLimits.RESULT_BYTES_MAX);
        }

        private Output(int capacity, long bytesMax) {
            super(capacity);
            this.bytesMax = bytesMax;
        }

        /** A buffer for one value of the JSON that the generator writes, within its limit. */
        static Output forPart(JsonGenerator whole) {
            Output rest = (Output) whole.streamWriteOutputTarget();
            return new Output(64, rest.bytesMax - rest.size());
        }

        JsonGenerator generator() {
            return FACTORY.createGenerator(ObjectWriteContext.empty(), this);
        }

        /** Protobuf's printer never splits a character between two calls. */
        @Override
        public Appendable append(CharSequence text) {
            writeBytes(text.toString().getBytes(StandardCharsets.UTF_8));
            return this;
        }

        @Override
        public Appendable append(CharSequence text, int start, int end) {
            return append(text.subSequence(start, end));
        }

        @Override
        public Appendable append(char character) {
            return append(String.valueOf(character));
        }

        @Override
        public synchronized void write(byte[] from, int start, int length) {
            if (count + (long) length > bytesMax) {
                throw new StreamConstraintsException(
                        "the record exceeds "
                                + CodecLimits.RESULT_BYTES_MAX
                                + " bytes as JSON: read it as bytes, or increase TAFFRAIL_HEAP");
            }
            super.write(from, start, length);
        }
    }
}
