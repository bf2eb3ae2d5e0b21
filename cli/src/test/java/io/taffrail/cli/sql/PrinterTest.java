package io.taffrail.cli.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.sql.RawJsonValue;
import io.taffrail.sql.ResultSink.ResultColumn;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class PrinterTest {

    private static final List<ResultColumn> COLUMNS =
            List.of(
                    new ResultColumn("name", "VARCHAR"),
                    new ResultColumn("n", "DOUBLE"),
                    new ResultColumn("n", "DOUBLE"));

    private static String print(Function<PrintStream, ResultPrinter> printer) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        ResultPrinter result = printer.apply(out);
        result.columns(COLUMNS);
        result.row(Arrays.asList("a, \"b\"", 5L, null));
        result.row(Arrays.asList(new RawJsonValue("{\"x\":1.10}"), 12_000L, 0.5));
        result.end();
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aTableRightAlignsNumbers() {
        assertThat(print(TablePrinter::new))
                .isEqualTo(
                        """
                        name            n    n
                        a, "b"          5    -
                        {"x":1.10}  12000  0.5
                        """);
    }

    @Test
    void jsonHasALineForEachRowAndANameForEachColumn() {
        assertThat(print(JsonPrinter::new))
                .isEqualTo(
                        """
                        {"name":"a, \\"b\\"","n":5,"n_2":null}
                        {"name":{"x":1.10},"n":12000,"n_2":0.5}
                        """);
    }

    @Test
    void csvQuotesOnlyFieldsThatNeedIt() {
        assertThat(print(out -> new CsvPrinter(out, false)))
                .isEqualTo("name,n,n\r\n\"a, \"\"b\"\"\",5,\r\n\"{\"\"x\"\":1.10}\",12000,0.5\r\n");
    }

    @Test
    void csvDistinguishesNullFromTheEmptyString() {
        assertThat(csv(false, "", null, "a\nb")).isEqualTo("\"\",,\"a\nb\"\r\n");
    }

    @Test
    void csvKeepsFormulasAsTextUnlessItIsRaw() {
        Object[] cells = {
            "=1+1", "@a", "+a", "-1+1", "\t=1", "-1.5", -2L, Double.NEGATIVE_INFINITY
        };

        assertThat(csv(false, cells)).isEqualTo("'=1+1,'@a,'+a,'-1+1,'\t=1,-1.5,-2,-Infinity\r\n");
        assertThat(csv(true, cells)).isEqualTo("=1+1,@a,+a,-1+1,\t=1,-1.5,-2,-Infinity\r\n");
    }

    private static String csv(boolean isRaw, Object... cells) {
        var bytes = new ByteArrayOutputStream();
        new CsvPrinter(new PrintStream(bytes, true, StandardCharsets.UTF_8), isRaw)
                .row(Arrays.asList(cells));
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
