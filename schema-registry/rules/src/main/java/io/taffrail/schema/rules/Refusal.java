package io.taffrail.schema.rules;

import io.taffrail.schema.RegisteredSchema;
import java.util.List;

/** The registry has rejected a request. The exception has no stack trace. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final int UNKNOWN_SUBJECT = 40401;
    private static final int UNKNOWN_VERSION = 40402;
    private static final int UNKNOWN_SCHEMA = 40403;
    private static final int SUBJECT_DELETED = 40404;
    private static final int SUBJECT_NOT_DELETED = 40405;
    private static final int VERSION_DELETED = 40406;
    private static final int VERSION_NOT_DELETED = 40407;
    private static final int NO_COMPATIBILITY = 40408;
    private static final int NO_MODE = 40409;
    private static final int INCOMPATIBLE = 40901;
    private static final int INVALID_SCHEMA = 42201;
    private static final int INVALID_VERSION = 42202;
    private static final int INVALID_COMPATIBILITY = 42203;
    private static final int INVALID_MODE = 42204;
    private static final int NOT_PERMITTED = 42205;
    private static final int REFERENCED = 42206;
    private static final int INVALID_SUBJECT = 42208;
    private static final int TOO_LARGE = 42209;
    private static final int INVALID_RULE_SET = 42210;
    private static final int CONTEXT_NOT_EMPTY = 42211;
    private static final int STORE = 50001;
    private static final int TIMEOUT = 50002;

    private final int code;

    private Refusal(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /** The HTTP status, followed by two digits. */
    public int code() {
        return code;
    }

    public static Refusal unknownSubject(String subject) {
        return new Refusal(UNKNOWN_SUBJECT, "Subject '" + subject + "' not found.");
    }

    public static Refusal unknownVersion(int version) {
        return new Refusal(UNKNOWN_VERSION, "Version " + version + " not found.");
    }

    public static Refusal unknownSchema(Object id) {
        return new Refusal(UNKNOWN_SCHEMA, "Schema " + id + " not found");
    }

    public static Refusal unknownSchema() {
        return new Refusal(UNKNOWN_SCHEMA, "Schema not found");
    }

    static Refusal subjectDeleted(String subject) {
        return new Refusal(
                SUBJECT_DELETED,
                "Subject '"
                        + subject
                        + "' was soft deleted. Set permanent=true to delete permanently");
    }

    static Refusal subjectNotDeleted(String subject) {
        return new Refusal(
                SUBJECT_NOT_DELETED,
                "Subject '" + subject + "' was not deleted first before being permanently deleted");
    }

    static Refusal versionDeleted(String subject, int version) {
        return new Refusal(
                VERSION_DELETED,
                "Subject '"
                        + subject
                        + "' Version "
                        + version
                        + " was soft deleted. Set permanent=true to delete permanently");
    }

    static Refusal versionNotDeleted(String subject, int version) {
        return new Refusal(
                VERSION_NOT_DELETED,
                "Subject '"
                        + subject
                        + "' Version "
                        + version
                        + " was not deleted first before being permanently deleted");
    }

    public static Refusal noCompatibility(String subject) {
        return new Refusal(
                NO_COMPATIBILITY,
                "Subject '" + subject + "' does not have subject-level compatibility configured");
    }

    public static Refusal noMode(String subject) {
        return new Refusal(
                NO_MODE, "Subject '" + subject + "' does not have subject-level mode configured");
    }

    static Refusal incompatible(String subject, Object objections) {
        return new Refusal(
                INCOMPATIBLE,
                "Schema being registered is incompatible with an earlier schema for subject \""
                        + subject
                        + "\", details: "
                        + objections);
    }

    public static Refusal invalidSchema(String why) {
        return new Refusal(INVALID_SCHEMA, why);
    }

    public static Refusal invalidVersion(String version) {
        return new Refusal(
                INVALID_VERSION,
                "The specified version '"
                        + version
                        + "' is not a valid version id. Allowed values are between [1, 2^31-1] and"
                        + " the string \"latest\"");
    }

    public static Refusal invalidCompatibility(String level) {
        return new Refusal(
                INVALID_COMPATIBILITY,
                "Invalid compatibility level "
                        + level
                        + ". Valid values are none, backward, forward, full,"
                        + " backward_transitive, forward_transitive, and full_transitive");
    }

    public static Refusal invalidMode(String mode) {
        return new Refusal(
                INVALID_MODE,
                "Invalid mode "
                        + mode
                        + ". Valid values are READWRITE, READONLY, READONLY_OVERRIDE, IMPORT, and"
                        + " FORWARD");
    }

    public static Refusal invalidRuleSet(String why) {
        return new Refusal(INVALID_RULE_SET, why);
    }

    public static Refusal notPermitted(String why) {
        return new Refusal(NOT_PERMITTED, why);
    }

    /** Lists ids, because the caller may not be authorized to describe the subjects. */
    static Refusal referenced(
            String subject, int version, List<RegisteredSchema> users, boolean isPermanent) {
        return new Refusal(
                REFERENCED,
                "One or more references exist to the schema {subject="
                        + subject
                        + ",version="
                        + version
                        + "}: delete the schemas with the ids "
                        + users.stream().map(RegisteredSchema::id).distinct().toList()
                        + (isPermanent ? " permanently" : "")
                        + " first; /schemas/ids/{id}/versions?deleted=true lists their subjects");
    }

    public static Refusal invalidSubject(String subject) {
        return new Refusal(
                INVALID_SUBJECT,
                "The specified subject '"
                        + subject
                        + "' is not a valid subject name: use no control characters, and not"
                        + " __GLOBAL");
    }

    public static Refusal tooLarge(String why) {
        return new Refusal(
                TOO_LARGE, "Register operation failed because schema is too large: " + why);
    }

    static Refusal contextNotEmpty(String context) {
        return new Refusal(
                CONTEXT_NOT_EMPTY,
                "The specified context '"
                        + context
                        + "' is not empty: delete its subjects permanently first");
    }

    /** The topic cannot be read or written. */
    public static Refusal store(String why) {
        return new Refusal(STORE, "Error in the backend data store: " + why);
    }

    /** It is unknown whether the change was applied. */
    public static Refusal timeout(String why) {
        return new Refusal(TIMEOUT, "The operation timed out: " + why);
    }
}
