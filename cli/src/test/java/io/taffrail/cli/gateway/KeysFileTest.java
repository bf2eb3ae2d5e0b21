package io.taffrail.cli.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeysFileTest {
    @Test
    void spacesQuotesAndEmptyCellsAreNotPartOfAKey() {
        String text = " ann\u00a0\n\n\"b, ob \"\neve;;\n;;\n{\"id\":1,\"shop\":2}\n007\n";

        assertThat(KeysFile.parse(text, "keys.txt"))
                .containsExactly("ann", "b, ob ", "eve", "{\"id\":1,\"shop\":2}", "007");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ann,2026",
                "ann;x",
                "ann\tx",
                "[\"ann\"]",
                "'ann'",
                "# ann",
                "\"ann\",\"x\"",
                "{"
            })
    void aLineThatIsNotOneKeyIsRejectedWithoutQuotingIt(String line) {
        assertThatThrownBy(() -> KeysFile.parse("bob\n" + line, "keys.txt"))
                .hasMessageStartingWith("Line 2 of keys.txt is not a single key")
                .hasMessageNotContaining("ann");
    }

    @Test
    void aFileWithoutKeysIsRejected() {
        assertThatThrownBy(() -> KeysFile.parse("\n \n", "keys.txt"))
                .hasMessageContaining("no key in keys.txt");
    }
}
