package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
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
        Optional<Rejected> unusable = rejection(entity);
        if (unusable.isPresent()) {
            return Decision.unchanged(unusable.get());
        }
        Map<String, Double> own = image.access().quotas().get(entity);
        Map<String, Double> present = own == null ? Map.of() : own;
        Set<String> seen = new HashSet<>();
        var events = new ArrayList<MetadataEvent>();
        for (QuotaEdit edit : command.edits()) {
            Optional<Rejected> rejection =
                    seen.add(edit.key())
                            ? rejection(entity, edit)
                            : rejected(
                                    "%s of %s is changed twice in one request: remove the duplicate",
                                    edit.key(), entity);
            if (rejection.isPresent()) {
                return Decision.unchanged(rejection.get());
            }
            if (!Objects.equals(present.get(edit.key()), edit.value())) {
                events.add(new QuotaChanged(entity, edit.key(), edit.value()));
            }
        }
        return new Decision<>(events, new Accepted());
    }

    private static Optional<Rejected> rejection(QuotaEntity entity) {
        boolean isOfClients = entity.user() != null || entity.clientId() != null;
        String ip = entity.ip();
        if (ip == null) {
            return isOfClients
                    ? Optional.empty()
                    : rejected(
                            "a quota requires an entity: specify a user, a client id or an IP address");
        }
        if (isOfClients) {
            return rejected(
                    "an IP quota applies to all clients at that address: omit the user and the client id");
        }
        return ip.equals(QuotaEntity.DEFAULT) || HostRange.isAddress(ip)
                ? Optional.empty()
                : rejected(
                        "'%s' is not an IP address or a resolvable host name: use an address such as 10.0.0.7",
                        ip);
    }

    private static Optional<Rejected> rejection(QuotaEntity entity, QuotaEdit edit) {
        QuotaKey key = QuotaKey.of(edit.key());
        boolean isOfAddress = entity.ip() != null;
        if (key == null || key.isOfAddresses() != isOfAddress) {
            return rejected(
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
            return rejected("%s is %s: it must be greater than 0", edit.key(), value);
        }
        return key.isInteger() && value != Math.rint(value)
                ? rejected("%s is %s: it must be an integer", edit.key(), value)
                : Optional.empty();
    }

    private static Optional<Rejected> rejected(String message, Object... values) {
        return Optional.of(Rejected.because(ErrorCode.INVALID_REQUEST, message, values));
    }
}
