package io.taffrail.schema.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.StructProto;
import com.google.protobuf.TypeProto;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.SchemaSource.NamedText;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtoSchemaTest {

    private static final String ORDER =
            """
            syntax = "proto3";
            // An order.
            package shop;
            import "google/protobuf/timestamp.proto"; import "confluent/meta.proto";
            option java_package = "x.y"; option (confluent.file_meta).doc = "all orders";
            message Order {
              reserved 8, 20 to 30; reserved "old";
              string name = 1 [(confluent.field_meta) = { tags: "PII", params: [{ key: "a", value: "b" }] }, json_name = "NAME"];
              map<string, Item> items = 3; google.protobuf.Timestamp at = 2;
              oneof payment { string card = 5; Kind kind = 4; }
              message Item { optional int32 count = 1; repeated double price = 2 [packed = false]; }
            }
            enum Kind { NEW = 0; OLD = 1 [deprecated = true]; }
            service Orders { rpc Get (Order) returns (stream Order) { option deprecated = true; } }
            """;

    @Test
    void theTextHasACanonicalLayout() throws InvalidSchema {
        String text = parse(ORDER).text();
        assertThat(text)
                .isEqualTo(
                        """
                        syntax = "proto3";
                        package shop;

                        import "google/protobuf/timestamp.proto";
                        import "confluent/meta.proto";

                        option java_package = "x.y";
                        option (confluent.file_meta).doc = "all orders";

                        message Order {
                          reserved 8, 20 to 30;
                          reserved "old";

                          string name = 1 [
                            (confluent.field_meta) = {
                              tags: "PII",
                              params: [
                                {
                                  key: "a",
                                  value: "b"
                                }
                              ]
                            },
                            json_name = "NAME"
                          ];
                          map<string, Item> items = 3;
                          google.protobuf.Timestamp at = 2;

                          oneof payment {
                            string card = 5;
                            Kind kind = 4;
                          }

                          message Item {
                            optional int32 count = 1;
                            repeated double price = 2 [packed = false];
                          }
                        }
                        enum Kind {
                          NEW = 0;
                          OLD = 1 [deprecated = true];
                        }

                        service Orders {
                          rpc Get (Order) returns (stream Order) {
                            option deprecated = true;
                          };
                        }
                        """);
        assertThat(parse(text).text()).isEqualTo(text);
    }

    @Test
    void theNormalizedFormHasAFixedOrderAndQualifiedNames() throws InvalidSchema {
        String one =
                "syntax = \"proto3\"; package p; message M { A b = 2; map<string, A> a = 1; } message A {}";
        String other =
                "syntax = \"proto3\"; package p; message M { map<string, .p.A> a = 1; p.A b = 2; } message A {}";
        assertThat(parse(one).normalized().text())
                .isEqualTo(parse(other).normalized().text())
                .contains("map<string, .p.A> a = 1;\n  .p.A b = 2;");
        String normal = parse(ORDER).normalized().text();
        assertThat(parse(normal).normalized().text()).isEqualTo(normal);
    }

    @Test
    void otherFormatsMatchWhatClientsExpect() throws Exception {
        ParsedSchema schema = parse(ORDER);
        FileDescriptorProto file =
                FileDescriptorProto.parseFrom(
                        Base64.getDecoder().decode(schema.formatted("serialized")));
        assertThat(file.getMessageType(0).getField(2).getTypeName())
                .isEqualTo(".google.protobuf.Timestamp");
        assertThat(file.getMessageType(0).getField(0).getOptions().getUnknownFields().asMap())
                .as("tags of fields")
                .containsKey(1088);
        assertThat(schema.formatted("ignore_extensions"))
                .contains("string name = 1 [json_name = \"NAME\"];")
                .doesNotContain("confluent.f");
        assertThat(schema.formatted("unheard-of")).isNull();
    }

    @Test
    void aSchemaRegisteredAsADescriptorLosesNothing() throws Exception {
        for (FileDescriptor file :
                List.of(
                        StructProto.getDescriptor(),
                        ApiProto.getDescriptor(),
                        TypeProto.getDescriptor(),
                        DescriptorProtos.getDescriptor())) {
            FileDescriptorProto given = file.toProto();
            ParsedSchema schema = parse(Base64.getEncoder().encodeToString(given.toByteArray()));
            FileDescriptorProto kept =
                    FileDescriptorProto.parseFrom(
                            Base64.getDecoder().decode(schema.formatted("serialized")));
            assertThat(kept.toBuilder().setName(given.getName()).build()).isEqualTo(given);
            assertThat(parse(schema.text()).text()).isEqualTo(schema.text());
            assertThat(schema.incompatibilitiesWith(parse(schema.normalized().text()))).isEmpty();
        }
    }

    @Test
    void filesImportTheirReferences() throws InvalidSchema {
        NamedText cents =
                new NamedText(
                        "cents.proto",
                        "syntax = \"proto3\"; package shop; message Cents { int64 value = 1; }");
        NamedText money =
                new NamedText(
                        "shop/money.proto",
                        "syntax = \"proto3\"; package shop; import public \"cents.proto\"; message Money { Cents cents = 1; }");
        String order =
                "syntax = \"proto3\"; package shop; import \"shop/money.proto\"; message Order { Money price = 1; Cents fee = 2; }";
        ParsedSchema schema =
                SchemaParser.parse(
                        new SchemaSource(SchemaType.PROTOBUF, order, List.of(cents, money)));
        assertThat(schema.text()).contains("import \"shop/money.proto\";");
        assertThatThrownBy(() -> parse(order))
                .isInstanceOf(InvalidSchema.class)
                .hasMessageContaining("shop/money.proto")
                .hasMessageContaining("as a reference");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "google/type/calendar_period",
                "google/type/color",
                "google/type/date",
                "google/type/datetime",
                "google/type/dayofweek",
                "google/type/decimal",
                "google/type/expr",
                "google/type/fraction",
                "google/type/interval",
                "google/type/latlng",
                "google/type/localized_text",
                "google/type/money",
                "google/type/month",
                "google/type/phone_number",
                "google/type/postal_address",
                "google/type/quaternion",
                "google/type/timeofday",
                "google/protobuf/any",
                "google/protobuf/duration",
                "google/protobuf/wrappers",
                "confluent/meta",
                "confluent/type/decimal",
                "confluent/type/variant"
            })
    void wellKnownFilesNeedNoReference(String file) throws InvalidSchema {
        assertThat(parse("import \"" + file + ".proto\"; message M {}").text()).contains(file);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    syntax = "proto3"; message M { Money m = 1; } | "Money" is not defined
                    syntax = "proto3"; message M { string a = 1 } | expected
                    syntax = "proto3"; message M { string a = 1; string b = 1; } | 1
                    edition = "2023"; message M {} | edition
                    syntax = "proto3"; option java_package = 5; | java_package
                    abc | neither
                    `` | empty
                    """)
    void anInvalidSchemaIsRejectedWithTheReason(String text, String message) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(InvalidSchema.class)
                .hasMessageContaining(message);
    }

    @Test
    void deepSchemasAreRejected() {
        assertThatThrownBy(() -> parse("message M {".repeat(50_000) + "}".repeat(50_000)))
                .isInstanceOf(InvalidSchema.class)
                .hasMessageContaining("deep");
    }

    private static ParsedSchema parse(String text) throws InvalidSchema {
        return SchemaParser.parse(SchemaSource.of(SchemaType.PROTOBUF, text));
    }

    @Test
    void aNestedExtensionIsKept() throws InvalidSchema {
        ParsedSchema schema =
                parse(
                        "message A { extensions 10 to 20; } message B { extend A { optional B b = 10; } }");

        assertThat(parse(schema.text()).formatted("serialized"))
                .isEqualTo(schema.formatted("serialized"));
        assertThat(schema.formatted("ignore_extensions")).doesNotContain("extend ");
    }

    @Test
    void aFileIsTheSameAsItsDescriptorButNotAsOneWithAnotherOrder() throws InvalidSchema {
        ParsedSchema file =
                parse(
                        "syntax = \"proto3\"; package p; message A { reserved 9 to max; B b_c = 2; map<string, B> m = 1; oneof o { int32 n = 3; } optional int32 k = 4; } message B {}");

        assertThat(parse(file.formatted("serialized")).isSameAs(file)).isTrue();
        assertThat(file.normalized().isSameAs(file)).isFalse();
    }
}
