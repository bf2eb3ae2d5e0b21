package io.taffrail.schema.format;

import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.InputFormat;
import com.networknt.schema.OutputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.ValidationLimitExceededException;
import com.networknt.schema.path.PathType;
import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.regex.RegularExpressionFactory;
import com.networknt.schema.serialization.NodeReader;
import java.io.FileNotFoundException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates JSON against a JSON Schema. Loads no schemas other than the references. */
final class JsonValidator {

    private static final String DIALECT = "$schema";
    private static final int DEPTH_MAX = 500;
    private static final int STEPS_MIN = 100_000;
    private static final int STEPS_PER_BYTE = 50;

    /** The library would evaluate regular expressions without a time limit. */
    private static final RegularExpressionFactory PATTERNS =
            regex -> {
                SafePattern pattern = SafePattern.of(regex);
                return (RegularExpression) pattern::isFoundIn;
            };

    /** The library would read references without a depth limit, or as YAML. */
    private static final NodeReader READER =
            new NodeReader() {
                @Override
                public JsonNode readTree(String text, InputFormat format) {
                    return JsonTrees.MAPPER.readTree(text);
                }

                @Override
                public JsonNode readTree(InputStream text, InputFormat format) {
                    return JsonTrees.MAPPER.readTree(text);
                }
            };

    /** Caches the meta-schema of each draft, which is slow to load. */
    private static final SchemaRegistry DRAFTS = registry(new JsonReferences(List.of()));

    private final Schema schema;

    private JsonValidator(Schema schema) {
        this.schema = schema;
    }

    static JsonValidator of(JsonNode schema, JsonReferences references) throws InvalidSchema {
        try {
            Schema compiled = registry(references).getSchema(withKnownDialect(schema));
            compiled.initializeValidators();
            return new JsonValidator(compiled);
        } catch (SchemaException | IllegalArgumentException | IllegalStateException e) {
            throw new InvalidSchema(
                    e.getCause() instanceof FileNotFoundException unknown
                            ? references.explain(String.valueOf(unknown.getMessage()))
                            : String.valueOf(e.getMessage()));
        }
    }

    private static SchemaRegistry registry(JsonReferences references) {
        return SchemaRegistry.withDefaultDialect(
                SpecificationVersion.DRAFT_7,
                registry ->
                        registry.nodeReader(READER)
                                .schemaLoader(loader ->
                                        loader.fetchRemoteResources(false)
                                                .block(JsonValidator::isOnClassPath)
                                                .resourceLoaders(
                                                        all -> all.resources(references::find)))
                                .schemaRegistryConfig(
                                        SchemaRegistryConfig.builder()
                                                .locale(Locale.ROOT)
                                                .pathType(PathType.LEGACY)
                                                // An id may be relative, such as a file name.
                                                .schemaIdValidator((_, _, _, _, _) -> true)
                                                .regularExpressionFactory(PATTERNS)
                                                .build()));
    }

    /** The library would load such URIs from the class path. */
    private static boolean isOnClassPath(com.networknt.schema.AbsoluteIri address) {
        String text = address.toString();
        return text.startsWith("classpath:") || text.startsWith("resource:");
    }

    /** Removes the URI of a custom dialect, which would have to be loaded. */
    private static JsonNode withKnownDialect(JsonNode schema) {
        if (schema instanceof ObjectNode object
                && object.has(DIALECT)
                && SpecificationVersion.fromSchemaNode(schema).isEmpty()) {
            ObjectNode known = object.deepCopy();
            known.remove(DIALECT);
            return known;
        }
        return schema;
    }

    /** The schema's violations of its draft's meta-schema; empty if it is valid. */
    static List<String> violationsOf(JsonNode schema) {
        SpecificationVersion version =
                SpecificationVersion.fromSchemaNode(schema).orElse(SpecificationVersion.DRAFT_7);
        return new FirstErrors(DRAFTS.getSchema(SchemaLocation.of(version.getDialectId())))
                .validate(schema);
    }

    /** The value's violations, each with its location; empty if it is valid. */
    List<String> violationsOf(JsonNode value, int bytes) throws SchemaViolation {
        try {
            var context = new FirstErrors(schema);
            context.executionConfig(config ->
                    config.maxEvaluationDepth(DEPTH_MAX)
                            .maxEvaluationSteps(STEPS_MIN + (long) STEPS_PER_BYTE * bytes));
            return context.validate(value);
        } catch (ValidationLimitExceededException e) {
            throw new SchemaViolation(
                    "the record takes too many steps to validate: send a smaller record, or simplify the schema");
        } catch (SchemaException | SafePattern.TooSlow | ArithmeticException e) {
            throw new SchemaViolation("the record cannot be validated: " + e.getMessage());
        }
    }

    /** The library collects every error, and a short record can have millions. */
    private static final class FirstErrors extends ExecutionContext {

        private static final int COUNT_MAX = 20;

        private final Schema schema;

        FirstErrors(Schema schema) {
            super(schema.createExecutionContext().getExecutionConfig());
            this.schema = schema;
        }

        List<String> validate(JsonNode value) {
            return schema.validate(this, value, OutputFormat.DEFAULT).stream()
                    .map(JsonValidator::describe)
                    .toList();
        }

        /** A non-empty list stays non-empty, so no validation result changes. */
        @Override
        public List<Error> getErrors() {
            List<Error> errors = super.getErrors();
            if (errors.size() > COUNT_MAX) {
                errors.subList(COUNT_MAX, errors.size()).clear();
            }
            return errors;
        }

        @Override
        public void addError(Error error) {
            if (getErrors().size() < COUNT_MAX || isFailFast()) {
                super.addError(error);
            }
        }
    }

    private static String describe(Error error) {
        String path = String.valueOf(error.getInstanceLocation());
        String location = path.startsWith("$.") ? path.substring(2) : path.substring(1);
        JsonNode given = error.getInstanceNode();
        String value =
                given == null || given.isContainer()
                        ? ""
                        : " is " + ValueMismatch.truncate(given.toString());
        return (location.isEmpty() ? "the root" : location) + value + ": " + error.getMessage();
    }
}
