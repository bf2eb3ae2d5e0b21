package io.taffrail.kernel.metadata;

import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.AccessChange.Audit;
import io.taffrail.kernel.access.AccessChange.ChangeInbound;
import io.taffrail.kernel.access.AccessChange.ChangeWebhook;
import io.taffrail.kernel.access.AccessChange.CreateKey;
import io.taffrail.kernel.access.AccessChange.CreateTokenSecret;
import io.taffrail.kernel.access.AccessChange.DeleteUser;
import io.taffrail.kernel.access.AccessChange.KeyUsed;
import io.taffrail.kernel.access.AccessChange.SetMembership;
import io.taffrail.kernel.access.AccessChange.SignOut;
import io.taffrail.kernel.access.AccessChange.StoreGroupList;
import io.taffrail.kernel.access.Account;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.GroupList;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.access.Webhook;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Encodes access changes, and the events that share their fields. Sets and maps are written in
 * sorted order.
 */
public final class AccessChangeCodec {

    /** Indexed by their stored codes. */
    private static final List<Origin.Kind> KINDS =
            List.of(
                    Origin.Kind.NONE,
                    Origin.Kind.PASSWORD,
                    Origin.Kind.API_KEY,
                    Origin.Kind.EXTERNAL);

    private AccessChangeCodec() {}

    public static void write(FieldWriter out, AccessChange change) {
        switch (change) {
            case CreateKey c -> {
                out.u8(1);
                write(out, c.key());
            }
            case KeyUsed c -> {
                out.u8(2);
                out.text(c.id());
            }
            case DeleteUser c -> {
                out.u8(3);
                out.text(c.user());
                out.bool(c.removesAcls());
            }
            case SetMembership c -> {
                out.u8(4);
                out.text(c.group());
                out.text(c.user());
                out.bool(c.isMember());
            }
            case SignOut c -> {
                out.u8(5);
                out.text(c.user());
                out.text(c.session());
                out.number(c.expiresMs());
            }
            case CreateTokenSecret c -> {
                out.u8(6);
                out.text(c.secret());
            }
            case ChangeWebhook c -> {
                out.u8(8);
                WebhookCodec.write(out, c.id(), c.webhook());
                out.bool(c.replaces() != null);
                if (c.replaces() != null) {
                    out.uuid(c.replaces());
                }
            }
            case ChangeInbound c -> {
                out.u8(9);
                InboundCodec.write(out, c.id(), c.endpoint());
                out.bool(c.replaces() != null);
                if (c.replaces() != null) {
                    out.uuid(c.replaces());
                }
            }
            case StoreGroupList c -> {
                out.u8(10);
                write(out, c.list());
            }
            case Audit c -> {
                out.u8(7);
                writeAudit(out, c);
            }
        }
    }

    public static AccessChange read(FieldReader in) {
        int tag = in.u8();
        return switch (tag) {
            case 1 -> new CreateKey(readKey(in));
            case 2 -> new KeyUsed(in.text());
            case 3 -> new DeleteUser(in.text(), in.bool());
            case 4 -> new SetMembership(in.text(), in.text(), in.bool());
            case 5 -> new SignOut(in.text(), in.text(), in.number());
            case 6 -> new CreateTokenSecret(in.text());
            case 7 -> readAudit(in);
            case 8 -> {
                Webhook.Id id = WebhookCodec.readId(in);
                yield new ChangeWebhook(
                        id, WebhookCodec.read(in, id), in.bool() ? in.uuid() : null);
            }
            case 9 -> {
                InboundEndpoint.Id id = InboundCodec.readId(in);
                yield new ChangeInbound(
                        id, InboundCodec.read(in, id), in.bool() ? in.uuid() : null);
            }
            case 10 -> new StoreGroupList(readGroupList(in));
            default -> throw new UnreadableMetadata("unknown access change " + tag);
        };
    }

    static void write(FieldWriter out, ApiKey key) {
        out.text(key.id());
        AccessCodec.write(out, key);
        out.text(key.label());
        Origin origin = key.origin();
        out.u8(KINDS.indexOf(origin.kind()));
        out.text(origin.reference());
        out.text(origin.session());
        out.number(origin.issuedMs());
        writeNames(out, origin.groups());
        out.number(key.lastUsedMs());
    }

    static ApiKey readKey(FieldReader in) {
        ApiKey key = AccessCodec.readKey(in, in.text());
        String label = in.text();
        int kind = in.u8();
        if (kind >= KINDS.size()) {
            throw new UnreadableMetadata("unknown origin " + kind + " of an API key");
        }
        var origin =
                new Origin(
                        KINDS.get(kind),
                        in.text(),
                        in.text(),
                        in.number(),
                        Set.copyOf(in.list(in::text)));
        return key.with(label, origin).usedAt(in.number());
    }

    static void write(FieldWriter out, Account account) {
        writeNames(out, account.groups());
        out.number(account.deletedMs());
        writeMap(out, account.signedOut(), out::number);
    }

    static Account readAccount(FieldReader in) {
        return new Account(Set.copyOf(in.list(in::text)), in.number(), readMap(in, in::number));
    }

    static void write(FieldWriter out, GroupList list) {
        writeNames(out, list.names());
        out.number(list.expiresMs());
    }

    static GroupList readGroupList(FieldReader in) {
        // Colleagues share most of their groups.
        return new GroupList(Set.copyOf(in.list(() -> in.text().intern())), in.number());
    }

    static void writeAudit(FieldWriter out, Audit audit) {
        out.text(audit.kind());
        out.text(audit.resourceType());
        out.text(audit.resourceName());
        out.nullableText(audit.topic());
        writeMap(out, audit.details(), out::text);
    }

    static Audit readAudit(FieldReader in) {
        return new Audit(in.text(), in.text(), in.text(), in.nullableText(), readMap(in, in::text));
    }

    private static void writeNames(FieldWriter out, Set<String> names) {
        out.list(names.stream().sorted().toList(), out::text);
    }

    static <V> void writeMap(FieldWriter out, Map<String, V> map, Consumer<V> value) {
        out.list(
                List.copyOf(new TreeMap<>(map).entrySet()),
                entry -> {
                    out.text(entry.getKey());
                    value.accept(entry.getValue());
                });
    }

    static <V> Map<String, V> readMap(FieldReader in, Supplier<V> value) {
        Map<String, V> map = new TreeMap<>();
        in.list(() -> Map.entry(in.text(), value.get()))
                .forEach(entry -> map.put(entry.getKey(), entry.getValue()));
        return map;
    }
}
