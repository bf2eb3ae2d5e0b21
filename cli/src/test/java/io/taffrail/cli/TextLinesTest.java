package io.taffrail.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.cli.command.InputFile;
import io.taffrail.text.TextException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextLinesTest {

    private static final String TEXT = "é€ 😀\n\n   \r\na\rb\n{\"a\":1}";

    @Test
    void aLineExcludesItsTerminator() throws IOException {
        assertThat(lines(TEXT.getBytes(StandardCharsets.UTF_8)))
                .containsExactly("é€ 😀", "", "   ", "a\rb", "{\"a\":1}");
        assertThat(lines(new byte[0])).isEmpty();
        assertThat(lines("a\n".getBytes(StandardCharsets.UTF_8))).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkSelectsTheEncodingAndIsRemoved(String charset) throws IOException {
        byte[] marked = ("\uFEFF" + TEXT).getBytes(Charset.forName(charset));
        assertThat(lines(marked)).containsExactly("é€ 😀", "", "   ", "a\rb", "{\"a\":1}");
    }

    @Test
    void anUndecodableLineIsReportedWithTheRemedy() {
        byte[] latin1 = "plain\ncafé\n".getBytes(StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> lines(latin1))
                .isInstanceOf(TextException.class)
                .hasMessageStartingWith("The text of f is not valid UTF-8. ")
                .hasMessageContaining("--encoding windows-1252");
    }

    @Test
    void theMarksOfConcatenatedFilesAreRemovedAndOtherCharactersAreKept() throws IOException {
        String text = "a\n\uFEFFb\uFEFF\n\uFFFD\r\uFEFFc\r\n\uFEFF";
        assertThat(lines(text.getBytes(StandardCharsets.UTF_8)))
                .containsExactly("a", "b\uFEFF", "\uFFFD\rc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\nbÃ\nc\n", "a\nbÃ", "a\nb\0\n"})
    void aTruncatedCharacterOrNulIsRejected(String bytes) {
        assertThatThrownBy(() -> lines(bytes.getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(TextException.class);
    }

    @Test
    void carriageReturnsEndTheLinesOfATextWithoutNewlines() throws IOException {
        assertThat(lines("a\r\rb\r".getBytes(StandardCharsets.UTF_8)))
                .containsExactly("a", "", "b");
    }

    @Test
    void aLineLongerThanTheBufferIsReadCompletely() throws IOException {
        String length = "é".repeat(100_000);
        assertThat(lines((length + "\n" + length).getBytes(StandardCharsets.UTF_8)))
                .containsExactly(length, length);
    }

    @Test
    void aTypedLineIsReturnedWithoutWaitingForMoreInput() throws IOException {
        var in = new ByteArrayInputStream("a\n".getBytes(StandardCharsets.UTF_8));
        var typed =
                new InputStream() {
                    @Override
                    public int read() {
                        return in.read();
                    }

                    @Override
                    public int read(byte[] buffer, int offset, int length) {
                        if (in.available() == 0) {
                            throw new AssertionError("would wait for the next line");
                        }
                        return in.read(buffer, offset, length);
                    }
                };
        assertThat(linesOf(typed).next()).isEqualTo("a");
    }

    private static TextLines linesOf(InputStream in) throws IOException {
        return new TextLines(InputFile.decoder("f"), in, null);
    }

    /** Reads one byte at a time, so that byte-order marks and characters are split. */
    private static List<String> lines(byte[] text) throws IOException {
        var whole = linesOf(new ByteArrayInputStream(text));
        var inPieces =
                linesOf(
                        new ByteArrayInputStream(text) {
                            @Override
                            public int read(byte[] buffer, int offset, int length) {
                                return super.read(buffer, offset, Math.min(1, length));
                            }
                        });
        List<String> lines = new ArrayList<>();
        for (String line = whole.next(); line != null; line = whole.next()) {
            lines.add(line);
            assertThat(inPieces.next()).isEqualTo(line);
        }
        assertThat(inPieces.next()).isNull();
        return lines;
    }
}
