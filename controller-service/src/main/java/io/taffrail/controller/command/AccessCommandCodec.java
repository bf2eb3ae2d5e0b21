package io.taffrail.controller.command;

import io.taffrail.controller.command.ControllerCommand.AccessCommand;
import io.taffrail.controller.command.ControllerCommand.AddAcls;
import io.taffrail.controller.command.ControllerCommand.ChangeAccess;
import io.taffrail.controller.command.ControllerCommand.ChangeApiKey;
import io.taffrail.controller.command.ControllerCommand.ChangePassword;
import io.taffrail.controller.command.ControllerCommand.ChangeQuotas;
import io.taffrail.controller.command.ControllerCommand.CredentialEdit;
import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.controller.command.ControllerCommand.QuotaEdit;
import io.taffrail.controller.command.ControllerCommand.RemoveAcls;
import io.taffrail.kernel.access.AclFilter;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.AccessChangeCodec;
import io.taffrail.kernel.metadata.AccessCodec;
import io.taffrail.kernel.metadata.EventCodec;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the commands for users, ACLs and quotas. They share the format and tags of {@link
 * CommandCodec}, and their fields are encoded as in events.
 */
final class AccessCommandCodec {

    private static final int ANY = 0;

    private AccessCommandCodec() {}

    static void write(FieldWriter out, AccessCommand command) {
        switch (command) {
            case AddAcls c -> {
                out.u8(18);
                out.list(c.acls(), acl -> AccessCodec.write(out, acl));
            }
            case RemoveAcls c -> {
                out.u8(19);
                out.list(c.filters(), filter -> write(out, filter));
            }
            case ChangePassword c -> {
                out.u8(20);
                out.text(c.user());
                out.list(
                        c.edits(),
                        edit -> {
                            out.text(edit.mechanism());
                            out.bool(edit.credential() != null);
                            if (edit.credential() != null) {
                                AccessCodec.write(out, edit.credential());
                            }
                        });
            }
            case ChangeQuotas c -> {
                out.u8(21);
                AccessCodec.write(out, c.entity());
                out.list(
                        c.edits(),
                        edit -> {
                            out.text(edit.key());
                            out.bool(edit.value() != null);
                            if (edit.value() != null) {
                                out.fixed64(Double.doubleToLongBits(edit.value()));
                            }
                        });
            }
            case ChangeAccess c -> {
                out.u8(24);
                AccessChangeCodec.write(out, c.change());
            }
            case ImportMetadata c -> {
                out.u8(26);
                out.list(c.events(), event -> EventCodec.write(out, event));
            }
            case ChangeApiKey c -> {
                out.u8(22);
                out.text(c.id());
                out.bool(c.key() != null);
                if (c.key() != null) {
                    AccessCodec.write(out, c.key());
                }
            }
        }
    }

    /** Returns null if the tag is not that of an access command. */
    static @Nullable AccessCommand read(FieldReader in, int tag) {
        return switch (tag) {
            case 26 -> new ImportMetadata(in.list(() -> EventCodec.read(in)));
            case 18 -> new AddAcls(in.list(() -> AccessCodec.readAcl(in)));
            case 19 -> new RemoveAcls(in.list(() -> readFilter(in)));
            case 20 -> new ChangePassword(in.text(), in.list(() -> readCredentialEdit(in)));
            case 21 -> new ChangeQuotas(AccessCodec.readEntity(in), in.list(() -> readQuota(in)));
            case 22 -> {
                String id = in.text();
                yield new ChangeApiKey(id, in.bool() ? AccessCodec.readKey(in, id) : null);
            }
            case 24 -> new ChangeAccess(AccessChangeCodec.read(in));
            default -> null;
        };
    }

    private static CredentialEdit readCredentialEdit(FieldReader in) {
        String mechanism = in.text();
        return new CredentialEdit(
                mechanism, in.bool() ? AccessCodec.readCredential(in, mechanism) : null);
    }

    private static QuotaEdit readQuota(FieldReader in) {
        String key = in.text();
        return new QuotaEdit(key, in.bool() ? Double.longBitsToDouble(in.fixed64()) : null);
    }

    private static void write(FieldWriter out, AclFilter filter) {
        out.u8(filter.kind() == null ? ANY : filter.kind().code());
        out.u8(filter.patterns().code());
        out.nullableText(filter.name());
        out.nullableText(filter.principal() == null ? null : filter.principal().toString());
        out.nullableText(filter.host());
        out.u8(filter.operation() == null ? ANY : filter.operation().code());
        out.bool(filter.isAllowed() != null);
        if (filter.isAllowed() != null) {
            out.bool(filter.isAllowed());
        }
    }

    private static AclFilter readFilter(FieldReader in) {
        int kind = in.u8();
        AclFilter.Patterns patterns = AclFilter.Patterns.of(in.u8());
        String name = in.nullableText();
        String principal = in.nullableText();
        String host = in.nullableText();
        int operation = in.u8();
        return new AclFilter(
                kind == ANY ? null : ResourceKind.of(kind),
                patterns,
                name,
                principal == null ? null : Principal.parse(principal),
                host,
                operation == ANY ? null : Operation.of(operation),
                in.bool() ? Boolean.valueOf(in.bool()) : null);
    }
}
