package io.taffrail.cli.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.schema.SchemaType;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Columns take their types from the newest schema. JSON is written with single quotes here. */
@Tag("slow")
class SchemaColumnsTest {

    private final SchemaTopic topic = new SchemaTopic();

    @Test
    void anEmptyTopicHasTheColumnsOfItsAvroSchema() throws Exception {
        avro(
                field("eur", decimal(20, 2)),
                field("day", logical("int", "date")),
                field("clock", logical("long", "time-micros")),
                field("paid", "['null'," + logical("long", "timestamp-millis") + "]"),
                field("due", logical("long", "local-timestamp-micros")),
                field("tick", logical("long", "timestamp-nanos")),
                field("tags", "{'type':'array','items':'string'}"),
                field("sums", "{'type':'map','values':'long'}"),
                field("pay", "['null'," + record("Pay", field("rate", "'float'")) + "]"));

        assertThat(columns())
                .containsExactly(
                        "eur DECIMAL(20,2)",
                        "day DATE",
                        "clock TIME",
                        "paid TIMESTAMP WITH TIME ZONE",
                        "due TIMESTAMP",
                        "tick TIMESTAMP_NS",
                        "tags VARCHAR[]",
                        "sums MAP(VARCHAR, BIGINT)",
                        "pay STRUCT(rate DOUBLE)");
    }

    @Test
    void avroValuesAreExactAtAnyDepth() throws Exception {
        String[] fields = {
            field("eur", decimal(38, 2)),
            field("day", logical("int", "date")),
            field("clock", logical("int", "time-millis")),
            field("paid", logical("long", "timestamp-micros")),
            field("tick", logical("long", "timestamp-nanos")),
            field("id", "'long'"),
            field("rate", "'double'")
        };
        avro(
                String.join(",", fields),
                field("l", "{'type':'array','items':" + record("In", fields) + "}"));
        String values =
                "'eur':-123456789012345678901234567890123456.90,'day':'1969-12-31','clock':'23:59:59.999',"
                        + "'paid':'1969-12-31T23:59:59.999999Z','tick':'2026-01-01T00:00:00.123456789Z',"
                        + "'id':-9223372036854775808,'rate':'NaN'";
        put("{" + values + ",'l':[{" + values + "}]}");

        assertThat(
                        lines(
                                "SELECT l[-1], l[-1] = struct_pack(eur, day, clock, paid, tick, id, rate) FROM t"))
                .containsExactly("[{" + values.replace("789Z", "789") + "},true]");
    }

    @Test
    void olderAvroRecordsAreResolvedAgainstTheNewestSchema() throws Exception {
        put("{'total':1,'paid':'2026-01-01T00:00:00Z','pay':{'n':1}}");
        avro(
                field("total", "'int'"),
                field("gone", "'string'"),
                field("eur", decimal(4, 1)),
                field("paid", logical("long", "timestamp-millis")),
                field("pay", record("Pay", field("n", "'int'"))));
        put("{'total':40,'gone':'x','eur':0.5,'paid':'2026-01-02T00:00:00Z','pay':{'n':2}}");
        avro(
                "{'name':'amount','aliases':['total'],'type':'double'}",
                field("eur", decimal(6, 2)),
                field("paid", logical("long", "timestamp-micros")),
                "{'name':'currency','type':['string','null'],'default':'EUR'}",
                "{'name':'fee','type':" + decimal(4, 2) + ",'default':'2'}",
                field(
                        "pay",
                        record(
                                "Pay",
                                "{'name':'m','aliases':['n'],'type':'long'}",
                                "{'name':'day','type':"
                                        + logical("int", "date")
                                        + ",'default':1}")));
        put(
                "{'amount':2,'eur':1,'paid':'2026-01-03T00:00:00Z','currency':null,'fee':0,'pay':{'m':3,'day':2}}");

        assertThat(
                        lines(
                                "SELECT * EXCLUDE (partition, \"offset\", timestamp, key, headers, value) FROM t ORDER BY paid"))
                .containsExactly(
                        "[1.0,null,'2026-01-01T00:00:00Z','EUR',0.50,{'m':1,'day':'1970-01-02'}]",
                        "[40.0,0.50,'2026-01-02T00:00:00Z','EUR',0.50,{'m':2,'day':'1970-01-02'}]",
                        "[2.0,1.00,'2026-01-03T00:00:00Z',null,0.00,{'m':3,'day':'1970-01-03'}]");
        assertThat(lines("SELECT sum(total), max(gone), sum(pay.n), sum(amount) FROM t"))
                .containsExactly("[41,'x',3,43.0]");
    }

    @Test
    void aUnionOfRecordsHasTheFieldsOfAllAndNamesItsBranch() throws Exception {
        String events =
                "[%s,%s,%s]"
                        .formatted(
                                record("Credit", field("eur", "'long'")),
                                record("Debit", field("eur", "'long'")),
                                record("Note", "{'name':'text','type':'string','default':'none'}"));
        register(SchemaType.AVRO, events);
        put("{'Credit':{'eur':9}}", "{'Debit':{'eur':100}}", "{'Note':{'text':'hi'}}");
        assertThat(lines("SELECT _type, eur, text FROM t ORDER BY \"offset\""))
                .containsExactly("['Credit',9,null]", "['Debit',100,null]", "['Note',null,'hi']");

        avro(field("event", events), field("n", "['null','int','double']"));
        put("{'event':{'Debit':{'eur':7}},'n':10}", "{'event':{'Credit':{'eur':8}},'n':9.5}");
        assertThat(lines("SELECT event._type, event.eur, n FROM t WHERE n > 0 ORDER BY n"))
                .containsExactly("['Credit',8,9.5]", "['Debit',7,10.0]");
    }

    @Test
    void branchesWithTheSameFieldNamesAreDistinguishedByTheirValues() throws Exception {
        List<String> types =
                List.of(
                        "'int'",
                        "'long'",
                        "['null','long']",
                        "{'type':'enum','name':'A','symbols':['a']}",
                        "{'type':'enum','name':'B','symbols':['b']}",
                        "'double'",
                        "'bytes'",
                        "'string'");
        List<String> values = List.of("1", "5000000000", "null", "'a'", "'b'", "0.5", "'c'", "'€'");
        register(
                SchemaType.AVRO,
                IntStream.range(0, types.size())
                        .mapToObj(i -> record("R" + i, field("x", types.get(i))))
                        .collect(Collectors.joining(",", "[", "]")));
        for (int i = 0; i < values.size(); i++) {
            put("{'R%d':{'x':%s}}".formatted(i, values.get(i)));
        }

        assertThat(lines("SELECT string_agg(_type, '' ORDER BY \"offset\") FROM t"))
                .containsExactly("['R0R1R2R3R4R5R6R7']");
    }

    @Test
    void aTimeCanStillBeUsedAsItsStoredNumber() throws Exception {
        avro(field("paid", logical("long", "timestamp-millis")), field("note", "'string'"));
        put("{'paid':1700000000001,'note':'2026-01-31'}");

        assertThat(lines("SELECT paid, note, typeof(note) FROM t"))
                .containsExactly("['2023-11-14T22:13:20.001Z','2026-01-31','VARCHAR']");
        assertThat(lines("SELECT paid // 1000, year(note) FROM t WHERE paid > 1700000000000"))
                .startsWith("[1700000000,2026]")
                .hasSize(3);
    }

    @Test
    void conversionsOfATimeReadItsStoredNumber() throws Exception {
        avro(field("paid", logical("long", "timestamp-millis")));
        put("{'paid':1700000000000}");

        assertThat(lines("SELECT paid::BIGINT, year(paid), paid::DATE FROM t"))
                .containsExactly("[1700000000000,2023,'2023-11-14']");
        assertThat(lines("SELECT epoch_ms(paid)::DATE FROM t"))
                .startsWith("['2023-11-14']")
                .hasSize(2);
    }

    @Test
    void aCastToJsonLeavesOtherPathsResolved() throws Exception {
        avro(field("o", record("In", field("a", "'int'"))));
        put("{'o':{'a':1}}");
        avro(
                field(
                        "o",
                        record(
                                "In",
                                "{'name':'b','aliases':['a'],'type':'int'}",
                                "{'name':'z','type':'int','default':5}")));

        assertThat(lines("SELECT o.b, o.z, o::JSON FROM t")).containsExactly("[1,5,{'a':1}]");
    }

    @Test
    void renamedBranchesAndRemovedSymbolsAreResolved() throws Exception {
        String credit = record("Credit", field("c", "'string'"));
        avro(
                field("u", "[" + record("Debit", field("d", "'string'")) + "," + credit + "]"),
                field("e", "{'type':'enum','name':'E','symbols':['A','C']}"),
                field("n", "['int','E']"));
        put("{'u':{'d':'q'},'e':'C','n':'C'}", "{'u':{'c':'r'},'e':'A','n':'A'}");
        String charge =
                "{'type':'record','name':'Charge','aliases':['Debit'],'fields':["
                        + "{'name':'dd','aliases':['d'],'type':'string'},{'name':'k','type':'int','default':3}]}";
        avro(
                field("u", "[" + charge + "," + credit + "]"),
                field("e", "{'type':'enum','name':'E','symbols':['A','OTHER'],'default':'OTHER'}"),
                field("n", "['int','E']"));

        assertThat(lines("SELECT u._type, u.dd, u.k FROM t ORDER BY 1"))
                .containsExactly("['Charge','q',3]", "['Credit',null,null]");
        assertThat(lines("SELECT e FROM t ORDER BY 1")).containsExactly("['A']", "['OTHER']");
        assertThat(lines("SELECT n FROM t ORDER BY n::VARCHAR")).startsWith("['A']", "['OTHER']");
    }

    @Test
    void protobufEnumsAreResolvedByNumberAndFieldsHaveBothNames() throws Exception {
        String sale =
                "message Sale { S state = 1; In o = 2; int64 sale_id = 3; enum S { NEW = 0; %s = 1; } message In { int64 user_id = 1; } }";
        proto(sale.formatted("PAID"));
        put("{'state':'PAID','o':{'user_id':5},'sale_id':7}");
        proto(sale.formatted("SETTLED"));
        put("{'state':'SETTLED'}");

        assertThat(lines("SELECT state, count(*) FROM t GROUP BY 1"))
                .containsExactly("['SETTLED',2]");
        assertThat(lines("SELECT max(o.user_id), max(o.userId), max(sale_id), max(saleId) FROM t"))
                .containsExactly("[5,5,7,7]");
    }

    @Test
    void protobufFieldsAreConvertedToTheirWireCompatibleTypes() throws Exception {
        String sale =
                "message Sale { %s In o = 9; enum S { NEW = 0; PAID = 1; } message In { %s } }";
        String before =
                "string tag = 1; bool flag = 2; int32 state = 3; S code = 4; repeated string last = 5; repeated int64 bits = 6;";
        String after =
                "repeated string tag = 1; int32 flag = 2; S state = 3; int64 code = 4; string last = 5; repeated bool bits = 6;";
        String values =
                "'tag':'a','flag':true,'state':1,'code':'PAID','last':['x','y'],'bits':[0,7]";
        proto(sale.formatted(before, before));
        put("{" + values + ",'o':{" + values + "}}", "{'o':{}}");
        proto(sale.formatted(after, after));

        for (String prefix : List.of("", "o.")) {
            assertThat(
                            lines(
                                    "SELECT #tag, #flag, #state, #code, #last, #bits FROM t ORDER BY 2"
                                            .replace("#", prefix)))
                    .containsExactly("[[],0,'NEW',0,'',[]]", "[['a'],1,'PAID',1,'y',[false,true]]");
        }
    }

    @Test
    void aStronglyRecursiveMessageHasFewColumnsAndAllItsLevels() throws Exception {
        proto(
                """
                message Doc { Cell cell = 1; }
                message Cell { oneof kind { string text = 1; Row row = 2; Part part = 3; Call call = 4; Cell boxed = 5; } }
                message Row { repeated Cell cells = 1; }
                message Part { map<string, Cell> cells = 1; }
                message Call { repeated Cell inputs = 1; map<string, Cell> settings = 2; repeated Call next = 3; }
                """);
        put("{'cell':{'boxed':{'boxed':{'boxed':{'boxed':{'text':'deep'}}}}}}");

        assertThat(columns().getFirst().split(",")).hasSizeLessThan(400);
        assertThat(lines("SELECT cell.boxed.boxed.boxed.boxed.text FROM t"))
                .containsExactly("['deep']");
    }

    @Test
    void valuesBeyondTheEnginesRangeFailTheQuery() throws Exception {
        avro(field("paid", logical("long", "timestamp-millis")), field("wide", decimal(50, 2)));
        put("{'paid':9223372036854775807,'wide':1e45}", "{'paid':-62198755200000,'wide':0.10}");

        assertThatThrownBy(() -> lines("SELECT max(paid) FROM t"))
                .hasMessageContaining("paid has a value that its type TIMESTAMPTZ does not hold");
        assertThatThrownBy(() -> lines("SELECT sum(wide) FROM t"))
                .hasMessageContaining("wide has a value that its type");
    }

    @Test
    void recursiveAndExponentialSchemasHaveFiniteColumns() throws Exception {
        String wide = record("R0", field("n", "'long'"));
        for (int level = 1; level < 14; level++) {
            String below = "'R" + (level - 1) + "'";
            wide =
                    record(
                            "R" + level,
                            field("a", wide),
                            IntStream.range(0, 5)
                                    .mapToObj(i -> field("f" + i, below))
                                    .collect(Collectors.joining(",")));
        }
        avro(
                field("n", "'long'"),
                field("next", "['null','Value']"),
                field("wide", "['null'," + wide + "]"));
        put("{'n':1,'next':{'n':2,'next':{'n':3,'next':{'n':4,'next':{'n':5}}}}}");

        assertThat(lines("SELECT next.next.next.next.n + 1 FROM t")).containsExactly("[6]");
    }

    @Test
    void protobufFieldsHaveTheirTypes() throws Exception {
        proto(
                """
                import 'google/protobuf/timestamp.proto';
                import 'google/protobuf/duration.proto';
                import 'google/protobuf/wrappers.proto';
                message Sale {
                  int64 cents = 1; uint64 id = 2; double rate = 3;
                  google.protobuf.Timestamp paid = 4; google.protobuf.Duration took = 5;
                  google.protobuf.Int64Value tip = 6; map<int64, uint64> sums = 7;
                  repeated Item items = 8;
                }
                message Item { sint64 n = 1; }
                """);
        assertThat(columns())
                .containsExactly(
                        "cents BIGINT",
                        "id UBIGINT",
                        "rate DOUBLE",
                        "paid TIMESTAMP WITH TIME ZONE",
                        "took INTERVAL",
                        "tip BIGINT",
                        "sums MAP(BIGINT, UBIGINT)",
                        "items STRUCT(n BIGINT)[]");
        put(
                "{'cents':900,'id':'18446744073709551615','rate':'-Infinity','took':'-9.5s','items':[{'n':9}]}",
                "{'cents':10000,'id':9,'paid':'2026-01-31T10:00:00Z','took':'10s','tip':5,'sums':{'10':7},'items':[{'n':10}]}");

        assertThat(
                        lines(
                                "SELECT max(cents), max(id), min(rate), max(paid), min(took), sum(tip), max(sums[10]), max(items[-1].n) FROM t"))
                .containsExactly(
                        "[10000,18446744073709551615,'-Infinity','2026-01-31T10:00:00Z','-00:00:09.5',5,7,10]");
    }

    @Test
    void olderProtobufRecordsAreResolvedByFieldNumber() throws Exception {
        proto("message Sale { int64 total = 1; int64 fee = 2; }");
        put("{'total':40,'fee':1}");
        proto(
                "message Sale { int64 amount = 1; reserved 2; int64 fee = 3; string note = 4; optional bool paid = 5; }");
        put("{'amount':2,'fee':5}");

        assertThat(lines("SELECT amount, fee, note, paid FROM t ORDER BY 1"))
                .containsExactly("[2,5,'',null]", "[40,0,'',null]");
    }

    @Test
    void theColumnsAreThoseOfTheMessageThatTheRecordsUse() throws Exception {
        proto("message Item { string name = 1; } message Sale { int64 cents = 1; }");
        // The index of the second message, and field 1 with the value 9.
        topic.addEncoded(0, new byte[] {2, 2, 8, 9});

        assertThat(columns()).containsExactly("cents BIGINT");
        assertThat(lines("SELECT cents FROM t")).containsExactly("[9]");
    }

    @Test
    void withoutASubjectTheRecordsOwnSchemasGiveTheTypes() throws Exception {
        topic.hasSubject = false;
        proto("message Sale { int64 cents = 1; }");
        put("{'cents':900}", "{'cents':10000}");
        avro(field("eur", decimal(4, 2)));
        put("{'eur':0.10}", "{'eur':0.20}");

        assertThat(lines("SELECT max(cents), sum(eur) FROM t")).containsExactly("[10000,0.30]");
    }

    @Test
    void jsonSchemaPropertiesHaveTheirTypesAndTheRecordsAddTheRest() throws Exception {
        put("{'id':1}");
        register(
                SchemaType.JSON,
                """
                {'type':'object','properties':{
                  'id':{'type':'integer'},
                  'eur':{'type':['number','null']},
                  'day':{'type':'string','format':'date'},
                  'paid':{'oneOf':[{'type':'null'},{'type':'string','format':'date-time'}]},
                  'currency':{'enum':['EUR','USD'],'default':'EUR'},
                  'items':{'type':'array','items':{'$ref':'#/definitions/Item'}},
                  'sums':{'type':'object','additionalProperties':{'type':'integer'}},
                  'free':{}},
                 'definitions':{'Item':{'allOf':[{'properties':{'n':{'type':'integer'}}}]}}}
                """);
        put(
                "{'id':2.0,'paid':'2026-01-31T10:00:00+02:00','items':[{'n':1,'x':true}],'free':{'a':1},'more':1.5}");

        assertThat(columns())
                .containsExactly(
                        "id BIGINT",
                        "eur DOUBLE",
                        "day DATE",
                        "paid TIMESTAMP WITH TIME ZONE",
                        "currency VARCHAR",
                        "items STRUCT(n BIGINT, x BOOLEAN)[]",
                        "sums MAP(VARCHAR, BIGINT)",
                        "free STRUCT(a BIGINT)",
                        "more DECIMAL(38,1)");
        assertThat(lines("SELECT id, paid, currency FROM t ORDER BY 1"))
                .containsExactly("[1,null,'EUR']", "[2,'2026-01-31T08:00:00Z',null]");
    }

    private static String field(String name, String type) {
        return "{'name':'%s','type':%s}".formatted(name, type);
    }

    private static String record(String name, String... fields) {
        return "{'type':'record','name':'%s','fields':[%s]}"
                .formatted(name, String.join(",", fields));
    }

    private static String logical(String type, String name) {
        return "{'type':'%s','logicalType':'%s'}".formatted(type, name);
    }

    private static String decimal(int precision, int scale) {
        return "{'type':'bytes','logicalType':'decimal','precision':%d,'scale':%d}"
                .formatted(precision, scale);
    }

    private void avro(String... fields) throws Exception {
        register(SchemaType.AVRO, record("Value", fields));
    }

    private void proto(String messages) throws Exception {
        register(SchemaType.PROTOBUF, "syntax = 'proto3';\n" + messages);
    }

    private void register(SchemaType type, String schema) throws Exception {
        topic.register(type, schema.replace('\'', '"'));
    }

    private void put(String... values) throws Exception {
        for (String value : values) {
            topic.add(0, value.replace('\'', '"'));
        }
    }

    /** The columns of the value's fields. */
    private List<String> columns() {
        List<List<Object>> all = topic.run("DESCRIBE t").rows();
        return all.subList(4, all.size() - 2).stream()
                .map(row -> row.get(0) + " " + row.get(1))
                .toList();
    }

    /** Each row as JSON, then each warning. */
    private List<String> lines(String statement) {
        SchemaTopic.Result result = topic.run(statement);
        return Stream.concat(
                        result.rows().stream().map(JsonMapper.shared()::writeValueAsString),
                        result.warnings().stream())
                .map(line -> line.replace('"', '\''))
                .toList();
    }

    @Test
    void theMessageNameIsKnownEvenIfTheNewestRecordsHaveOnlyOne() throws Exception {
        proto(
                "package shop; message Placed { int64 cents = 1; } message Cancelled { string id = 1; }");
        put("{'cents':100}");

        assertThat(lines("SELECT _type FROM t")).containsExactly("['shop.Placed']");
    }

    @Test
    void protobufMessagesWithTheSameFieldsStayDistinct() throws Exception {
        proto(
                "package shop; message Placed { string id = 1; int64 cents = 2; Part part = 3; }"
                        + " message Part { string id = 1; } message Cancelled { string id = 1; }");
        put("{'id':'a','cents':100}", "{'@type':'shop.Cancelled','id':'b'}");
        String statement = "SELECT id, cents, _type FROM t ORDER BY 1";

        assertThat(lines(statement))
                .containsExactly("['a',100,'shop.Placed']", "['b',null,'shop.Cancelled']");

        proto("package shop; message Placed { string id = 1; int64 cents = 2; }");
        assertThat(lines("SELECT id, cents FROM t ORDER BY 1"))
                .containsExactly("['a',100]", "['b',null]");
    }

    @Test
    void avroBytesAndStringsReplaceEachOther() throws Exception {
        String list = "{'type':'array','items':'%s'}";
        avro(
                field("a", "'bytes'"),
                field("b", "'string'"),
                field("c", list.formatted("bytes")),
                field("d", "'bytes'"));
        put("{'a':'MÃ¼','b':'Mü','c':['MÃ¼'],'d':'MÃ¼'}");
        avro(
                field("a", "'string'"),
                field("b", "'bytes'"),
                field("c", list.formatted("string")),
                field("d", "['null','string',{'type':'enum','name':'E','symbols':['X']}]"));

        assertThat(lines("SELECT a FROM t")).containsExactly("['Mü']");
        assertThat(lines("SELECT b, c, d FROM t")).containsExactly("['MÃ¼',['Mü'],'Mü']");
    }

    @Test
    void protobufBytesAndStringsReplaceEachOther() throws Exception {
        proto("message M { bytes a = 1; string b = 2; }");
        put("{'a':'TcO8','b':'Mü'}");
        proto("message M { string a = 1; bytes b = 2; }");

        assertThat(lines("SELECT a, b FROM t")).containsExactly("['Mü','TcO8']");
    }
}
