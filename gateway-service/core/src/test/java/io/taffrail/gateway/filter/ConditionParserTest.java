package io.taffrail.gateway.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.filter.Condition.HasText;
import io.taffrail.gateway.filter.Condition.KeyIs;
import io.taffrail.gateway.filter.Condition.ValueAt;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConditionParserTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "order 17",
                "key",
                "/var/log",
                "https://shop.example/?id=5",
                "<html>",
                "say \"hi\"",
                "{\"a\":\"b=c\"}"
            })
    void inputWithoutANameAndAnOperatorIsSearchText(String text) {
        assertThat(parse(text)).isEqualTo(new HasText(text));
    }

    @Test
    void quotesTurnAConditionIntoSearchText() {
        assertThat(parse("\"total=5\"")).isEqualTo(new HasText("total=5"));
        assertThat(parse("key=\"a\""))
                .isEqualTo(new Condition.AnyOf(List.of(new KeyIs("\"a\""), new KeyIs("a"))));
    }

    @ParameterizedTest
    @CsvSource({
        "/total=5,EQUAL,5",
        "/total!=5,NOT_EQUAL,5",
        "/total>5,GREATER,5",
        "/total>=5,GREATER_OR_EQUAL,5",
        "/total<5,LESS,5",
        "/total<=5,LESS_OR_EQUAL,5",
        "/total=,EQUAL,''",
        "/total=a<b,EQUAL,a<b"
    })
    void aPointerIsCompared(String text, Operator operator, String operand) {
        assertThat(parse(text))
                .isEqualTo(new ValueAt(new JsonPointer(List.of("total")), operator, operand));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    /a==London | EQUAL | London
                    /a==5 | EQUAL | 5
                    /a==='London' | EQUAL | London
                    /a="London" | EQUAL | London
                    /a!="London" | NOT_EQUAL | London
                    /a!=="London" | NOT_EQUAL | London
                    /a>="2026-01" | GREATER_OR_EQUAL | 2026-01
                    /a="=x" | EQUAL | =x
                    /a=">5" | EQUAL | >5
                    /a="'x'" | EQUAL | 'x'
                    /a="\\"x\\"" | EQUAL | "x"
                    /a=5" | EQUAL | 5"
                    """)
    void aPointerAcceptsDoubleEqualsAndQuotes(String text, Operator operator, String operand) {
        assertThat(parse(text))
                .isEqualTo(new ValueAt(new JsonPointer(List.of("a")), operator, operand));
    }

    @Test
    void anInvalidQuotedValueIsRejectedAndAKeyIsLiteral() {
        assertThatThrownBy(() -> parse("/a=\"C:\\dir\""))
                .hasMessageContaining("must be a JSON string");
        assertThat(parse("key==a"))
                .isEqualTo(new Condition.AnyOf(List.of(new KeyIs("=a"), new KeyIs("a"))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "total=5 | /total=5",
                "total >= 5 | /total>=5",
                "/total=>5 | /total>=5",
                "/total=<5 | /total<=5",
                "/total == 5 | /total=5",
                "/city== London | /city=London",
                "/city = \"London\" | /city=\"London\"",
                "/city= \"London\" | /city=\"London\"",
                "value.city==London | /city=London",
                "/total<>5 | /total!=5",
                "/total > 5 | /total>5",
                "/total = 5 | /total=5",
                "items[0].sku=A | /items/0/sku=A",
                "$.total=5 | /total=5",
                "value.total=5 | /total=5",
                "/a~b=1 | /a~0b=1",
                "key= | key=customer-1",
                "Key=a | key=a",
                "header.=v | header.NAME=v",
                "/total> | /total>100"
            })
    void theErrorSuggestsTheIntendedCondition(String text, String meant) {
        assertThatThrownBy(() -> parse(text))
                .hasMessageContaining("invalid search '" + text + "'")
                .hasMessageContaining("use " + meant + ", or the text in quotes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=x", "/path/<id>"})
    void theErrorSuggestsQuotesIfNoConditionFits(String text) {
        assertThatThrownBy(() -> parse(text))
                .hasMessageContaining("use the text in quotes, \"" + text + "\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "\"\""})
    void emptySearchTextIsRejected(String text) {
        assertThatThrownBy(() -> parse(text)).hasMessageContaining("specify what to search for");
    }

    private static Condition parse(String text) {
        return ConditionParser.parse("search", text);
    }
}
