package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Which subjects and schemas a list has: by prefix, with or without deleted ones, in pages. */
final class Listing {

    private static final String ANY_CONTEXT = ":*:";

    private final HttpCall call;
    private final String context;
    private final String prefix;
    private final boolean hasDeleted;
    private final boolean isDeletedOnly;
    private final int offset;
    private final int limit;

    Listing(Scoped request) {
        this.call = request.call();
        boolean isDefault = request.context().equals(Subject.DEFAULT_CONTEXT);
        this.prefix = call.query("subjectPrefix", isDefault ? ANY_CONTEXT : "");
        this.context = request.context();
        this.isDeletedOnly = call.flag("deletedOnly");
        this.hasDeleted = isDeletedOnly || call.flag("deleted");
        this.offset = call.number("offset", 0, 0, Integer.MAX_VALUE);
        int asked = call.number("limit", -1, Integer.MIN_VALUE, Integer.MAX_VALUE);
        this.limit = asked < 0 ? Integer.MAX_VALUE : asked;
    }

    List<String> subjects(RegistryImage image) {
        return page(found(image).filter(subject -> isShown(image, subject)));
    }

    private boolean isShown(RegistryImage image, String subject) {
        boolean isDeleted = !image.hasSubject(subject);
        return isDeleted ? hasDeleted : !isDeletedOnly;
    }

    List<RegisteredSchema> schemas(RegistryImage image) {
        boolean isLatestOnly = call.flag("latestOnly");
        return page(
                found(image)
                        .flatMap(subject -> {
                            Collection<RegisteredSchema> versions =
                                    image.versions(subject).values();
                            List<RegisteredSchema> shown =
                                    versions.stream()
                                            .filter(each -> hasDeleted || !each.isDeleted())
                                            .toList();
                            return isLatestOnly && !shown.isEmpty()
                                    ? Stream.of(shown.getLast())
                                    : shown.stream();
                        }));
    }

    private Stream<String> found(RegistryImage image) {
        return image.subjects().stream()
                .filter(this::isWanted)
                .filter(subject -> RegistryRights.maySee(call.caller(), subject));
    }

    private boolean isWanted(String text) {
        Subject subject = Subject.parse(text);
        if (prefix.startsWith(ANY_CONTEXT)) {
            return subject.name().startsWith(prefix.substring(ANY_CONTEXT.length()));
        }
        Subject wanted = Subject.within(context, prefix);
        return subject.context().equals(wanted.context())
                && subject.name().startsWith(wanted.name());
    }

    private <T> List<T> page(Stream<T> all) {
        return all.skip(offset).limit(limit).toList();
    }
}
