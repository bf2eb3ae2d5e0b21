package io.taffrail.text;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextDecoderTest {
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    private final TextDecoder decoder = new TextDecoder("f", "--encoding %s");

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aMarkTakesPrecedenceOverTheNamedEncoding(Charset charset) throws IOException {
        for (String text : new String[] {"", "a", "é", "Ā", "😀".repeat(10_000)}) {
            assertThat(read(("\uFEFF" + text).getBytes(charset), WINDOWS)).isEqualTo(text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32BE", "windows-1252"})
    void aNamedEncodingNeedsNoMark(Charset charset) throws IOException {
        for (String text : new String[] {"", "a", "ÿ", "Köln €\n".repeat(5_000)}) {
            assertThat(read(text.getBytes(charset), charset)).isEqualTo(text);
        }
    }

    @Test
    void windows1252IsRejectedUnlessItIsNamed() {
        assertThatThrownBy(() -> read("Köln".getBytes(WINDOWS), null))
                .isInstanceOf(TextException.class)
                .hasMessage(
                        "The text of f is not valid UTF-8. Save it as UTF-8, or specify its encoding, such as --encoding windows-1252.");
        assertThatThrownBy(() -> read(new byte[] {'a', (byte) 0x81}, WINDOWS))
                .hasMessageStartingWith("The text of f is not valid windows-1252.");
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE,", "UTF-16BE,", "UTF-32LE,", "UTF-16LE,windows-1252"})
    void utf16WithoutAMarkIsRejectedBeforeItsFirstLine(Charset actual, Charset named) {
        // In UTF-16LE, the first line of the second text is valid UTF-8 without a NUL.
        for (String text : new String[] {"a\nb\n", "中中中\nb\n"}) {
            var in = new ByteArrayInputStream(text.getBytes(actual));
            assertThatThrownBy(() -> line(decoder.reader(in, named)))
                    .hasMessageContaining("UTF-16 without a byte-order mark")
                    .hasMessageEndingWith("--encoding utf-16le.");
        }
    }

    @Test
    void textThatIsKnownToBeUtf8CanContainNul() throws IOException {
        assertThat(read("a\0b".getBytes(UTF_8), UTF_8)).isEqualTo("a\0b");
        assertThat(read("\uFEFFa\0b".getBytes(UTF_8), null)).isEqualTo("a\0b");
    }

    @Test
    void anEmptyTextNeedsNoMark() throws IOException {
        assertThat(read(new byte[0], UTF_16)).isEmpty();
    }

    @Test
    void theByteOrderOfUtf16IsNotAssumed() {
        assertThatThrownBy(() -> read("a".getBytes(UTF_16LE), UTF_16))
                .hasMessageEndingWith("Specify UTF-16LE or UTF-16BE.");
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8,false",
        "UTF-8,true",
        "UTF-16LE,true",
        "UTF-16BE,false",
        "windows-1252,false"
    })
    void aShortFirstLinePassesWithoutWaitingForMore(Charset charset, boolean hasMark)
            throws IOException {
        for (String text : new String[] {"", "a", "é", "abc", "a".repeat(300)}) {
            byte[] sent = ((hasMark ? "\uFEFF" : "") + text + "\n").getBytes(charset);
            assertThat(line(decoder.reader(pipe(sent), charset))).isEqualTo(text);

            InputStream utf8 = decoder.utf8(pipe(sent), charset);
            byte[] buffer = new byte[8192];
            int end = 0;
            while (end == 0 || buffer[end - 1] != '\n') {
                end += utf8.read(buffer, end, buffer.length - end);
            }
            assertThat(new String(buffer, 0, end, UTF_8)).isEqualTo(text + "\n");
        }
    }

    private String read(byte[] bytes, Charset named) throws IOException {
        return decoder.reader(new ByteArrayInputStream(bytes), named).readAllAsString();
    }

    private static String line(Reader text) throws IOException {
        var read = new StringBuilder();
        char[] buffer = new char[8192];
        while (read.indexOf("\n") < 0) {
            read.append(buffer, 0, text.read(buffer));
        }
        return read.substring(0, read.indexOf("\n"));
    }

    /** Fails where a pipe would block. Like a gzip stream, it always claims to have more. */
    private static InputStream pipe(byte[] sent) {
        return new ByteArrayInputStream(sent) {
            @Override
            public int read() {
                assertThat(pos).as("would wait for the next line").isLessThan(count);
                return super.read();
            }

            @Override
            public int read(byte[] to, int from, int length) {
                assertThat(pos).as("would wait for the next line").isLessThan(count);
                return super.read(to, from, length);
            }

            @Override
            public int available() {
                return 1;
            }
        };
    }
}
