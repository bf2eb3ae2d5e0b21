package io.taffrail.kernel.metadata;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.ResourcePattern;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.metadata.MetadataEvent.AccessEvent;
import io.taffrail.kernel.metadata.MetadataEvent.AccountChanged;
import io.taffrail.kernel.metadata.MetadataEvent.AclAdded;
import io.taffrail.kernel.metadata.MetadataEvent.AclRemoved;
import io.taffrail.kernel.metadata.MetadataEvent.ApiKeyChanged;
import io.taffrail.kernel.metadata.MetadataEvent.Audited;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import io.taffrail.kernel.metadata.MetadataEvent.GroupListChanged;
import io.taffrail.kernel.metadata.MetadataEvent.InboundChanged;
import io.taffrail.kernel.metadata.MetadataEvent.QuotaChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TokenSecretChanged;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import java.util.ArrayList;
import java.util.List;

/** Encodes events about users, ACLs and quotas. Shares its tags with {@link EventCodec}. */
public final class AccessCodec {

    private AccessCodec() {}

    static void write(FieldWriter out, AccessEvent event) {
        switch (event) {
            case AclAdded e -> {
                out.u8(17);
                write(out, e.acl());
            }
            case AclRemoved e -> {
                out.u8(18);
                write(out, e.acl());
            }
            case CredentialChanged e -> {
                out.u8(19);
                out.text(e.user());
                out.text(e.mechanism());
                out.bool(e.credential() != null);
                if (e.credential() != null) {
                    write(out, e.credential());
                }
            }
            case QuotaChanged e -> {
                out.u8(20);
                write(out, e.entity());
                out.text(e.key());
                out.bool(e.value() != null);
                if (e.value() != null) {
                    out.fixed64(Double.doubleToLongBits(e.value()));
                }
            }
            case AccountChanged e -> {
                out.u8(25);
                out.text(e.user());
                AccessChangeCodec.write(out, e.account());
            }
            case TokenSecretChanged e -> {
                out.u8(26);
                out.nullableText(e.secret());
            }
            case WebhookChanged e -> {
                out.u8(28);
                WebhookCodec.write(out, e.id(), e.webhook());
            }
            case InboundChanged e -> {
                out.u8(29);
                InboundCodec.write(out, e.id(), e.endpoint());
            }
            case GroupListChanged e -> {
                out.u8(30);
                out.text(e.id());
                out.bool(e.list() != null);
                if (e.list() != null) {
                    AccessChangeCodec.write(out, e.list());
                }
            }
            case Audited e -> {
                out.u8(27);
                AccessChangeCodec.writeAudit(out, e.audit());
            }
            case ApiKeyChanged(String _, ApiKey key)
                    when key != null && !key.equals(key.plain()) -> {
                out.u8(24);
                AccessChangeCodec.write(out, key);
            }
            case ApiKeyChanged e -> {
                out.u8(21);
                out.text(e.id());
                out.bool(e.key() != null);
                if (e.key() != null) {
                    write(out, e.key());
                }
            }
        }
    }

    static AccessEvent read(FieldReader in, int tag) {
        return switch (tag) {
            case 17 -> new AclAdded(readAcl(in));
            case 18 -> new AclRemoved(readAcl(in));
            case 19 -> {
                String user = in.text();
                String mechanism = in.text();
                yield new CredentialChanged(
                        user, mechanism, in.bool() ? readCredential(in, mechanism) : null);
            }
            case 20 ->
                    new QuotaChanged(
                            readEntity(in),
                            in.text(),
                            in.bool() ? Double.longBitsToDouble(in.fixed64()) : null);
            case 21 -> {
                String id = in.text();
                yield new ApiKeyChanged(id, in.bool() ? readKey(in, id) : null);
            }
            case 24 -> {
                ApiKey key = AccessChangeCodec.readKey(in);
                yield new ApiKeyChanged(key.id(), key);
            }
            case 25 -> new AccountChanged(in.text(), AccessChangeCodec.readAccount(in));
            case 26 -> new TokenSecretChanged(in.nullableText());
            case 27 -> new Audited(AccessChangeCodec.readAudit(in));
            case 28 -> {
                Webhook.Id id = WebhookCodec.readId(in);
                yield new WebhookChanged(id, WebhookCodec.read(in, id));
            }
            case 29 -> {
                InboundEndpoint.Id id = InboundCodec.readId(in);
                yield new InboundChanged(id, InboundCodec.read(in, id));
            }
            case 30 ->
                    new GroupListChanged(
                            in.text(), in.bool() ? AccessChangeCodec.readGroupList(in) : null);
            default ->
                    throw new UnreadableMetadata(
                            "event " + tag + " is not an access control event");
        };
    }

    /** The events that rebuild this image from an empty one. */
    static List<AccessEvent> eventsOf(AccessImage image) {
        var events = new ArrayList<AccessEvent>();
        image.acls().forEach(acl -> events.add(new AclAdded(acl)));
        for (String user : image.users()) {
            image.credentials(user)
                    .forEach((mechanism, credential) ->
                            events.add(new CredentialChanged(user, mechanism, credential)));
        }
        image.quotas()
                .forEach((entity, values) ->
                        values.forEach(
                                (key, value) -> events.add(new QuotaChanged(entity, key, value))));
        image.apiKeys().forEach((id, key) -> events.add(new ApiKeyChanged(id, key)));
        image.accounts().forEach((user, account) -> events.add(new AccountChanged(user, account)));
        image.webhooks().forEach((id, webhook) -> events.add(new WebhookChanged(id, webhook)));
        image.inbound().forEach((id, endpoint) -> events.add(new InboundChanged(id, endpoint)));
        image.groupLists().forEach((id, list) -> events.add(new GroupListChanged(id, list)));
        if (image.tokenSecret() != null) {
            events.add(new TokenSecretChanged(image.tokenSecret()));
        }
        return events;
    }

    /** Commands have the same fields as events. */
    public static void write(FieldWriter out, Acl acl) {
        out.u8(acl.resource().kind().code());
        out.bool(acl.resource().isPrefix());
        out.text(acl.resource().name());
        out.text(acl.principal().type());
        out.text(acl.principal().name());
        out.text(acl.host());
        out.u8(acl.operation().code());
        out.bool(acl.isAllowed());
    }

    public static Acl readAcl(FieldReader in) {
        return new Acl(
                new ResourcePattern(ResourceKind.of(in.u8()), in.bool(), in.text()),
                new Principal(in.text(), in.text()),
                in.text(),
                Operation.of(in.u8()),
                in.bool());
    }

    public static void write(FieldWriter out, ScramCredential credential) {
        out.text(credential.salt());
        out.text(credential.storedKey());
        out.text(credential.serverKey());
        out.number(credential.iterations());
    }

    public static ScramCredential readCredential(FieldReader in, String mechanism) {
        return new ScramCredential(mechanism, in.text(), in.text(), in.text(), in.integer());
    }

    public static void write(FieldWriter out, QuotaEntity entity) {
        out.nullableText(entity.user());
        out.nullableText(entity.clientId());
        out.nullableText(entity.ip());
    }

    public static QuotaEntity readEntity(FieldReader in) {
        return new QuotaEntity(in.nullableText(), in.nullableText(), in.nullableText());
    }

    public static void write(FieldWriter out, ApiKey key) {
        out.text(key.user());
        out.text(key.secretHash());
        out.number(key.createdMs());
        out.number(key.expiresMs());
    }

    public static ApiKey readKey(FieldReader in, String id) {
        return new ApiKey(id, in.text(), in.text(), in.number(), in.number());
    }
}
