package io.taffrail.schema.rules;

import io.taffrail.schema.RegisteredSchema;
import java.util.List;

/** The registry has rejected a request. The exception has no stack trace. */
public final class RegistryException extends RuntimeException {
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

    private RegistryException(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /** The HTTP status, followed by two digits. */
    public int code() {
        return code;
    }

    public static RegistryException unknownSubject(String subject) {
        return new RegistryException(UNKNOWN_SUBJECT, "Subject '" + subject + "' not found.");
    }

    public static RegistryException unknownVersion(int version) {
        return new RegistryException(UNKNOWN_VERSION, "Version " + version + " not found.");
    }

    public static RegistryException unknownSchema(Object id) {
        return new RegistryException(UNKNOWN_SCHEMA, "Schema " + id + " not found");
    }

    public static RegistryException unknownSchema() {
        return new RegistryException(UNKNOWN_SCHEMA, "Schema not found");
    }

    static RegistryException subjectDeleted(String subject) {
        return new RegistryException(
                SUBJECT_DELETED,
                "Subject '"
                        + subject
                        + "' was soft deleted. Set permanent=true to delete permanently");
    }

    static RegistryException subjectNotDeleted(String subject) {
        return new RegistryException(
                SUBJECT_NOT_DELETED,
                "Subject '" + subject + "' was not deleted first before being permanently deleted");
    }

    static RegistryException versionDeleted(String subject, int version) {
        return new RegistryException(
                VERSION_DELETED,
                "Subject '"
                        + subject
                        + "' Version "
                        + version
                        + " was soft deleted. Set permanent=true to delete permanently");
    }

    static RegistryException versionNotDeleted(String subject, int version) {
        return new RegistryException(
                VERSION_NOT_DELETED,
                "Subject '"
                        + subject
                        + "' Version "
                        + version
                        + " was not deleted first before being permanently deleted");
    }

    public static RegistryException noCompatibility(String subject) {
        return new RegistryException(
                NO_COMPATIBILITY,
                "Subject '" + subject + "' does not have subject-level compatibility configured");
    }

    public static RegistryException noMode(String subject) {
        return new RegistryException(
                NO_MODE, "Subject '" + subject + "' does not have subject-level mode configured");
    }

    static RegistryException incompatible(String subject, Object incompatibilities) {
        return new RegistryException(
                INCOMPATIBLE,
                "Schema being registered is incompatible with an earlier schema for subject \""
                        + subject
                        + "\", details: "
                        + incompatibilities);
    }

    public static RegistryException invalidSchema(String why) {
        return new RegistryException(INVALID_SCHEMA, why);
    }

    public static RegistryException invalidVersion(String version) {
        return new RegistryException(
                INVALID_VERSION,
                "The specified version '"
                        + version
                        + "' is not a valid version id. Allowed values are between [1, 2^31-1] and"
                        + " the string \"latest\"");
    }

    public static RegistryException invalidCompatibility(String level) {
        return new RegistryException(
                INVALID_COMPATIBILITY,
                "Invalid compatibility level "
                        + level
                        + ". Valid values are none, backward, forward, full,"
                        + " backward_transitive, forward_transitive, and full_transitive");
    }

    public static RegistryException invalidMode(String mode) {
        return new RegistryException(
                INVALID_MODE,
                "Invalid mode "
                        + mode
                        + ". Valid values are READWRITE, READONLY, READONLY_OVERRIDE, IMPORT, and"
                        + " FORWARD");
    }

    public static RegistryException invalidRuleSet(String why) {
        return new RegistryException(INVALID_RULE_SET, why);
    }

    public static RegistryException notPermitted(String why) {
        return new RegistryException(NOT_PERMITTED, why);
    }

    /** Lists ids, because the caller may not be authorized to describe the subjects. */
    static RegistryException referenced(
            String subject, int version, List<RegisteredSchema> users, boolean isPermanent) {
        return new RegistryException(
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

    public static RegistryException invalidSubject(String subject) {
        return new RegistryException(
                INVALID_SUBJECT,
                "The specified subject '"
                        + subject
                        + "' is not a valid subject name: use no control characters, and not"
                        + " __GLOBAL");
    }

    public static RegistryException tooLarge(String why) {
        return new RegistryException(
                TOO_LARGE, "Register operation failed because schema is too large: " + why);
    }

    static RegistryException contextNotEmpty(String context) {
        return new RegistryException(
                CONTEXT_NOT_EMPTY,
                "The specified context '"
                        + context
                        + "' is not empty: delete its subjects permanently first");
    }

    /** The topic cannot be read or written. */
    public static RegistryException store(String why) {
        return new RegistryException(STORE, "Error in the backend data store: " + why);
    }

    /** It is unknown whether the change was applied. */
    public static RegistryException timeout(String why) {
        return new RegistryException(TIMEOUT, "The operation timed out: " + why);
    }
}
