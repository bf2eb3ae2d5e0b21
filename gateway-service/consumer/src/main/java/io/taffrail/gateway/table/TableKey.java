package io.taffrail.gateway.table;

import io.taffrail.gateway.filter.KeyBytes;
import io.taffrail.gateway.keys.Murmur2;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored keys that a request may refer to.
 *
 * @param forms the byte forms that this key may have in the log; a new record uses the first
 * @param numbers alternative keys, a long and an int, that apply if this key has no record
 */
public record TableKey(List<byte[]> forms, List<byte[]> numbers) {

    /** A key whose format is known. */
    public static TableKey of(List<byte[]> forms) {
        return new TableKey(forms, List.of());
    }

    /**
     * A key without a format. An int whose bytes are text is omitted: 825373492 has the bytes of
     * the text 1234.
     */
    public static TableKey ofTextOrNumber(String text, List<byte[]> forms) {
        return new TableKey(
                forms,
                KeyBytes.numbers(text).stream().filter(bytes -> !KeyBytes.isText(bytes)).toList());
    }

    /** Whether only the table can determine if the key is a text or a number. */
    public boolean isAmbiguous() {
        return forms.size() == 1 && !numbers.isEmpty();
    }

    /** The key of the record that follows {@code latest}. */
    public byte[] bytesAfter(@Nullable TableRecord latest) {
        return latest == null ? forms.getFirst() : latest.key();
    }

    /** The partition that has the key, or else the one that Kafka's Java producer chooses. */
    public int partitionAfter(@Nullable TableRecord latest, int partitions) {
        return latest == null
                ? Murmur2.partition(forms.getFirst(), partitions)
                : latest.partition().partition();
    }

    List<byte[]> candidates() {
        return Stream.concat(forms.stream(), numbers.stream()).toList();
    }

    /** Narrows the records of all candidates to those of the intended key. */
    KeyLookup choose(KeyLookup found) {
        KeyLookup chosen = found.only(forms);
        for (byte[] number : numbers) {
            chosen = chosen.latest() == null ? found.only(List.of(number)) : chosen;
        }
        return chosen;
    }
}
