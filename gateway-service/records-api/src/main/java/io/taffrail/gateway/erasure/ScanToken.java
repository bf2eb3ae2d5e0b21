package io.taffrail.gateway.erasure;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a dry run has read, so that the erasure scans only the records written since.
 *
 * @param fingerprint that of the keys
 * @param topics the ends of the scan, and the encodings that it has found
 */
public record ScanToken(String fingerprint, List<ErasedTopic> topics) {
    private static final int VERSION = 0;

    /**
     * @param text null if there was no dry run
     * @throws ProblemException if it is invalid, or was made for other keys
     */
    public static ScanToken parse(@Nullable String text, ErasedKeys keys) {
        if (text == null) {
            return new ScanToken(keys.fingerprint(), List.of());
        }
        try {
            var in = new FieldReader(ByteBuffer.wrap(Base64.getUrlDecoder().decode(text)));
            if (in.u8() == VERSION && in.text().equals(keys.fingerprint())) {
                var token = new ScanToken(keys.fingerprint(), in.list(() -> ErasedTopic.read(in)));
                in.end();
                return token;
            }
        } catch (IllegalArgumentException | UnreadableMetadata e) {
            // Reported below.
        }
        throw new ProblemException(
                Problem.badRequest(
                        "The scan_token is not from a dry run with these keys. Omit it, or repeat the dry run."));
    }

    /** Nothing, for a topic that was not scanned. */
    ErasedTopic of(TopicImage topic) {
        return topics.stream()
                .filter(each -> each.topicId().equals(topic.id()))
                .findFirst()
                .orElseGet(() ->
                        new ErasedTopic(
                                topic.id(), topic.name(), KeyDigests.of(List.of()), List.of()));
    }

    public String encode() {
        var out = new FieldWriter();
        out.u8(VERSION);
        out.text(fingerprint);
        out.list(topics, topic -> topic.write(out));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toBytes());
    }
}
