package io.taffrail.gateway.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.json.JsonText;
import io.taffrail.gateway.json.LenientBase64;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.text.JsonScanner;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The keys of a request. They are personal data, so messages name only their positions. */
public final class ErasedKeys {
    public static final int COUNT_MAX = 10_000;

    private static final List<String> FORMATS = List.of("auto", "string", "int", "long", "base64");

    final List<String> texts;
    final DataFormat format;

    private ErasedKeys(List<String> texts, DataFormat format) {
        this.texts = List.copyOf(texts);
        this.format = format;
    }

    /**
     * @throws ProblemException if a key or the format is invalid
     */
    public static ErasedKeys of(@Nullable List<String> texts, @Nullable String formatName) {
        String name = Objects.requireNonNullElse(formatName, "auto");
        if (!FORMATS.contains(name)) {
            throw invalid(
                    "key_format %s is unknown. Use one of %s."
                            .formatted(name, String.join(", ", FORMATS)));
        }
        if (texts == null || texts.isEmpty() || texts.size() > COUNT_MAX) {
            throw invalid(
                    "The request has %d keys. Specify from 1 to %d in the field keys."
                            .formatted(texts == null ? 0 : texts.size(), COUNT_MAX));
        }
        var keys = new ErasedKeys(texts, Objects.requireNonNull(DataFormat.parse(name)));
        for (int i = 0; i < texts.size(); i++) {
            if (texts.get(i).isEmpty()) {
                throw invalid("Key %d of the request is empty. Remove it.".formatted(i + 1));
            }
            if (keys.parse(texts.get(i)) == null) {
                throw invalid(
                        "Key %d of the request is not valid as %s. Correct it, or change key_format."
                                .formatted(i + 1, keys.isText() ? "Unicode text" : name));
            }
        }
        return keys;
    }

    private static ProblemException invalid(String detail) {
        return new ProblemException(Problem.badRequest(detail));
    }

    private byte @Nullable [] parse(String text) {
        if (isText()) {
            return UTF_8.newEncoder().canEncode(text) ? text.getBytes(UTF_8) : null;
        }
        return format.isNumber() ? format.serialize(text) : LenientBase64.decode(text);
    }

    /** Whether a schema can encode the keys. Other formats specify the stored bytes. */
    boolean isText() {
        return format == DataFormat.AUTO || format == DataFormat.STRING;
    }

    public int count() {
        return texts.size();
    }

    /** The forms of a key that depend on no topic. */
    List<byte[]> plainForms(int index) {
        byte[] key = Objects.requireNonNull(parse(texts.get(index)));
        if (format != DataFormat.AUTO) {
            return List.of(key);
        }
        // REST Proxy clients and JSON serializers store a text key with quotes.
        return key[0] == '"' && key[key.length - 1] == '"' && JsonScanner.isJson(key, 0, key.length)
                ? List.of(key, JsonText.contentOf(key, 0, key.length))
                : List.of(key, JsonMapper.shared().writeValueAsBytes(texts.get(index)));
    }

    /** Identifies the keys, in any order, without revealing them. */
    public String fingerprint() {
        MessageDigest hasher = KeyDigests.newHasher();
        hasher.update(format.name().getBytes(UTF_8));
        new TreeSet<>(texts)
                .forEach(
                        text -> hasher.update(("\n" + text.length() + ":" + text).getBytes(UTF_8)));
        return HexFormat.of().formatHex(hasher.digest());
    }
}
