package io.taffrail.gateway.registry.rest;

import io.taffrail.schema.DataContract;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Selects the subjects and schemas of a list response, by prefix, deletion state and page. */
final class Listing {

    private static final String ANY_CONTEXT = ":*:";

    private final RegistryRequest request;
    private final String context;
    private final String prefix;
    private final boolean hasDeleted;
    private final boolean isDeletedOnly;

    Listing(RegistryRequest request) {
        this.request = request;
        boolean isDefault = request.context().equals(Subject.DEFAULT_CONTEXT);
        // Python's client sends the prefix as subject.
        this.prefix =
                request.call()
                        .query(
                                "subjectPrefix",
                                request.call().query("subject", isDefault ? ANY_CONTEXT : ""));
        this.context = request.context();
        this.isDeletedOnly = request.isDeletedOnly();
        this.hasDeleted = isDeletedOnly || request.flag("deleted");
    }

    List<String> subjects(RegistryImage image) {
        return request.page(found(image).filter(subject -> isShown(image, subject)));
    }

    private boolean isShown(RegistryImage image, String subject) {
        boolean isDeleted = !image.hasSubject(subject);
        return isDeleted ? hasDeleted : !isDeletedOnly;
    }

    List<RegisteredSchema> schemas(RegistryImage image) {
        String ruleType = request.call().query("ruleType", "");
        boolean isLatestOnly = request.flag("latestOnly");
        return request.page(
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
                        })
                        .filter(each ->
                                ruleType.isEmpty()
                                        || DataContract.of(each).hasRuleOfType(ruleType)));
    }

    private Stream<String> found(RegistryImage image) {
        return image.subjects().stream()
                .filter(this::isWanted)
                .filter(subject -> RegistryPermissions.maySee(request, subject));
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
}
