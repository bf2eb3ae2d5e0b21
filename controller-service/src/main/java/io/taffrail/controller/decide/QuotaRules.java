package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Refused;
import io.taffrail.controller.command.ControllerCommand.ChangeQuotas;
import io.taffrail.controller.command.ControllerCommand.QuotaEdit;
import io.taffrail.kernel.access.HostRange;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.QuotaChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Validates and applies quota changes. */
final class QuotaRules {

    private QuotaRules() {}

    static Decision<MetadataEvent, CommandReply> change(MetadataImage image, ChangeQuotas command) {
        QuotaEntity entity = command.entity();
        Optional<Refused> unusable = objection(entity);
        if (unusable.isPresent()) {
            return Decision.unchanged(unusable.get());
        }
        Map<String, Double> own = image.access().quotas().get(entity);
        Map<String, Double> present = own == null ? Map.of() : own;
        Set<String> seen = new HashSet<>();
        var events = new ArrayList<MetadataEvent>();
        for (QuotaEdit edit : command.edits()) {
            Optional<Refused> objection =
                    seen.add(edit.key())
                            ? objection(entity, edit)
                            : refused(
                                    "%s of %s is changed twice in one request: remove the duplicate",
                                    edit.key(), entity);
            if (objection.isPresent()) {
                return Decision.unchanged(objection.get());
            }
            if (!Objects.equals(present.get(edit.key()), edit.value())) {
                events.add(new QuotaChanged(entity, edit.key(), edit.value()));
            }
        }
        return new Decision<>(events, new Accepted());
    }

    private static Optional<Refused> objection(QuotaEntity entity) {
        boolean isOfClients = entity.user() != null || entity.clientId() != null;
        String ip = entity.ip();
        if (ip == null) {
            return isOfClients
                    ? Optional.empty()
                    : refused(
                            "a quota requires an entity: specify a user, a client id or an IP address");
        }
        if (isOfClients) {
            return refused(
                    "an IP quota applies to all clients at that address: omit the user and the client id");
        }
        return ip.equals(QuotaEntity.DEFAULT) || HostRange.isAddress(ip)
                ? Optional.empty()
                : refused(
                        "'%s' is not an IP address or a resolvable host name: use an address such as 10.0.0.7",
                        ip);
    }

    private static Optional<Refused> objection(QuotaEntity entity, QuotaEdit edit) {
        QuotaKey key = QuotaKey.of(edit.key());
        boolean isOfAddress = entity.ip() != null;
        if (key == null || key.isOfAddresses() != isOfAddress) {
            return refused(
                    "unknown quota '%s' for %s: use one of %s",
                    edit.key(),
                    entity,
                    Arrays.stream(QuotaKey.values())
                            .filter(each -> each.isOfAddresses() == isOfAddress)
                            .map(QuotaKey::wireName)
                            .toList());
        }
        Double value = edit.value();
        if (value == null) {
            return Optional.empty();
        }
        boolean isPositive = value > 0 && value < Double.POSITIVE_INFINITY;
        if (!isPositive) {
            return refused("%s is %s: it must be greater than 0", edit.key(), value);
        }
        return key.isWhole() && value != Math.rint(value)
                ? refused("%s is %s: it must be an integer", edit.key(), value)
                : Optional.empty();
    }

    private static Optional<Refused> refused(String message, Object... values) {
        return Optional.of(Refused.because(ErrorCode.INVALID_REQUEST, message, values));
    }
}
