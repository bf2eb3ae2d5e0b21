package io.taffrail.gateway.table;

import io.taffrail.gateway.filter.KeyBytes;
import io.taffrail.gateway.keys.Murmur2;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored keys that a request may mean.
 *
 * @param forms the bytes that this key may have in the log, of which a new record gets the first
 * @param numbers other keys, a long and an int, that the request means if this key has no record
 */
public record TableKey(List<byte[]> forms, List<byte[]> numbers) {

    /** A key whose format is known. */
    public static TableKey of(List<byte[]> forms) {
        return new TableKey(forms, List.of());
    }

    /** A key without a format. The int 825373492 is left out: it has the bytes of the text 1234. */
    public static TableKey ofTextOrNumber(String text, List<byte[]> forms) {
        return new TableKey(
                forms,
                KeyBytes.numbers(text).stream().filter(bytes -> !KeyBytes.isText(bytes)).toList());
    }

    /** Whether only the table can tell its bytes: a text or a number. */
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

    /** Of the records of all candidates, those of the one key that is meant. */
    KeyLookup choose(KeyLookup found) {
        KeyLookup chosen = found.only(forms);
        for (byte[] number : numbers) {
            chosen = chosen.latest() == null ? found.only(List.of(number)) : chosen;
        }
        return chosen;
    }
}
