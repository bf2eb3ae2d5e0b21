package io.taffrail.copy.mirror;

import io.taffrail.copy.Names;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Account;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.AccountChanged;
import io.taffrail.kernel.metadata.MetadataEvent.ApiKeyChanged;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides how the target's passwords, user groups and API keys must change to match the source's.
 * Those that are not {@link Marks marked} as copies are never removed. Pure.
 */
final class UserPlan {

    /** One command, because a key is valid only together with the password that created it. */
    final List<MetadataEvent> events = new ArrayList<>();

    /** The marks of everything that is a copy afterwards, and of the copies that are removed. */
    final List<String> copied = new ArrayList<>();

    final List<String> removed = new ArrayList<>();

    /** The marks of the names that are free again. They are deleted before the events apply. */
    final List<String> released = new ArrayList<>();

    /** The users whose password in the target differs from the source's, and stays. */
    final Set<String> kept = new TreeSet<>();

    /** The users whose credentials are not copied, by the reason. */
    private final Map<String, Set<String>> refused = new TreeMap<>();

    private final AccessImage source;
    private final AccessImage target;
    private final Trust trust;
    private final Predicate<String> isCopy;
    private final boolean onlyRemoves;
    private final Set<String> deleted = new HashSet<>();

    /** The users whose password is the source's afterwards. */
    private final Set<String> followed = new HashSet<>();

    /** The target with the events so far. */
    private AccessImage result;

    /**
     * @param onlyRemoves whether nothing is copied but the deletion of earlier copies
     */
    UserPlan(
            AccessImage source,
            AccessImage target,
            Trust trust,
            Predicate<String> isCopy,
            boolean onlyRemoves,
            long nowMs) {
        this.onlyRemoves = onlyRemoves;
        this.source = source;
        this.target = target;
        this.trust = trust;
        this.isCopy = isCopy;
        this.result = target;
        Set<String> accounts = union(source.accounts().keySet(), target.accounts().keySet());
        union(union(source.users(), target.users()), accounts).forEach(this::planPasswords);
        accounts.forEach(user -> planAccount(user, nowMs));
        planKeys();
    }

    List<String> problems() {
        return refused.entrySet().stream()
                .map(each ->
                        "The credentials of %s are not copied, because %s, or add --without-users."
                                .formatted(Names.listed(each.getValue()), each.getKey()))
                .toList();
    }

    /** The users whose passwords, groups or keys the events change. */
    Set<String> changedUsers() {
        Set<String> users = new TreeSet<>();
        for (MetadataEvent event : events) {
            switch (event) {
                case CredentialChanged changed -> users.add(changed.user());
                case AccountChanged(String user, Account account)
                        when !account.groups().equals(target.account(user).groups()) ->
                        users.add(user);
                case ApiKeyChanged(String id, ApiKey key) ->
                        users.add(
                                Objects.requireNonNull(key == null ? target.apiKeys().get(id) : key)
                                        .user());
                default -> {}
            }
        }
        return users;
    }

    private static Set<String> union(Collection<String> some, Collection<String> others) {
        Set<String> all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }

    private boolean mayCopy(String user) {
        String objection = trust.objection(Principal.user(user));
        if (objection != null) {
            refused.computeIfAbsent(objection, _ -> new TreeSet<>()).add(user);
        }
        return objection == null;
    }

    /** Returns whether the target's item must follow the source, and notes its mark. */
    private boolean follows(String mark, boolean isWanted) {
        boolean isFollowed = isWanted || isCopy.test(mark);
        if (isFollowed) {
            (isWanted ? copied : removed).add(mark);
        }
        return isFollowed;
    }

    /**
     * A name is marked while the source has the user, so that a password which is changed in the
     * target does not escape a revocation. A password stays marked, because a slower process may
     * put it back.
     */
    private void planPasswords(String user) {
        boolean wasDeleted = source.account(user).deletedMs() > target.account(user).deletedMs();
        if (onlyRemoves && !wasDeleted && !source.credentials(user).isEmpty()) {
            return;
        }
        String mark = "user " + user;
        Map<String, ScramCredential> own = target.credentials(user);
        boolean isMarked = isCopy.test(mark) || isCopy.test(passwordMark(target, user));
        boolean isWanted = !onlyRemoves && !source.credentials(user).isEmpty() && mayCopy(user);
        Map<String, ScramCredential> wanted = isWanted ? source.credentials(user) : Map.of();
        // As in a restore, the operator is never locked out, and neither is the mirror.
        if (!own.isEmpty() && !isMarked && trust.isSuperUserOfTarget(user)) {
            if (isWanted && !wanted.equals(own)) {
                kept.add(user);
            }
            return;
        }
        if (isWanted) {
            followed.add(user);
            copied.addAll(List.of(mark, passwordMark(source, user)));
        } else if (isCopy.test(mark)) {
            released.add(mark);
        }
        if ((isWanted || isMarked) && !wanted.equals(own)) {
            own.keySet().forEach(mechanism -> change(user, mechanism, null));
            wanted.forEach((mechanism, credential) -> change(user, mechanism, credential));
            // The source may have deleted and created the user between two rounds.
            if (!isWanted || (wasDeleted && isMarked)) {
                deleted.add(user);
            }
            if (!isWanted) {
                copied.add(passwordMark(target, user));
            }
        }
    }

    private static String passwordMark(AccessImage image, String user) {
        return "password " + user + " " + Origin.password(image, user).reference();
    }

    private void change(String user, String mechanism, @Nullable ScramCredential credential) {
        events.add(new CredentialChanged(user, mechanism, credential));
        result = result.with(user, mechanism, credential);
    }

    /** A revocation in either cluster stays in force. */
    private void planAccount(String user, long nowMs) {
        Account original = source.account(user);
        Account own = target.account(user);
        long deletedMs = Math.max(original.deletedMs(), own.deletedMs());
        Set<String> groups = planGroups(user, deletedMs);
        if ((onlyRemoves || original.equals(Account.NONE))
                && groups.equals(own.groups())
                && !deleted.contains(user)) {
            return;
        }
        Map<String, Long> signedOut = new HashMap<>(own.signedOut());
        signedOut.putAll(original.signedOut());
        signedOut.values().removeIf(expiresMs -> expiresMs < nowMs);
        var wanted = new Account(groups, deletedMs, signedOut);
        if (!wanted.equals(own)) {
            events.add(new AccountChanged(user, wanted));
            result = result.withAccount(user, wanted);
        }
    }

    /** A copied user has the source's groups. Any other user loses only copied memberships. */
    private Set<String> planGroups(String user, long deletedMs) {
        Account original = source.account(user);
        Account own = target.account(user);
        // Kafka's tools delete a user without the groups, which a namesake must not inherit.
        boolean isNamesake =
                original.deletedMs() != Account.NEVER_DELETED
                        && source.credentials(user).isEmpty()
                        && !result.credentials(user).isEmpty();
        Set<String> groups = new TreeSet<>();
        for (String group : union(original.groups(), own.groups())) {
            String mark = groupMark(user, group, own.deletedMs());
            boolean isMember = own.groups().contains(group);
            boolean isMarked = isMember && isCopy.test(mark);
            if (original.groups().contains(group) && (isMarked || !(isNamesake || onlyRemoves))) {
                groups.add(group);
                copied.add(groupMark(user, group, deletedMs));
            } else if (isMarked) {
                removed.add(mark);
            } else if (isMember && !followed.contains(user) && !deleted.contains(user)) {
                groups.add(group);
            }
        }
        return groups;
    }

    /** The time of the last deletion tells apart the users who have had that name. */
    private static String groupMark(String user, String group, long deletedMs) {
        return "group " + user.length() + " " + user + " " + group + " " + deletedMs;
    }

    private void planKeys() {
        for (String id : union(source.apiKeys().keySet(), target.apiKeys().keySet())) {
            if (onlyRemoves && source.apiKeys().containsKey(id)) {
                continue;
            }
            ApiKey own = target.apiKeys().get(id);
            ApiKey wanted = copyOf(source.apiKeys().get(id));
            boolean isFollowed =
                    follows("key " + id, wanted != null)
                            || (own != null && deleted.contains(own.user()));
            if (isFollowed && !Objects.equals(unused(wanted), unused(own))) {
                events.add(new ApiKeyChanged(id, wanted));
            }
        }
    }

    /** Null if the target must not have the key. */
    private @Nullable ApiKey copyOf(@Nullable ApiKey key) {
        if (key == null || !mayCopy(key.user())) {
            return null;
        }
        Origin origin = key.origin();
        if (origin.kind() == Origin.Kind.PASSWORD && kept.contains(key.user())) {
            origin = Origin.password(result, key.user()).withSession(origin.session());
        }
        // The controller checks a key that was created with another, once it has both.
        return origin.kind() == Origin.Kind.API_KEY || origin.isValid(result, key.user())
                ? key.with(key.label(), origin)
                : null;
    }

    /** Each cluster records the last use by itself. */
    private static @Nullable ApiKey unused(@Nullable ApiKey key) {
        return key == null ? null : key.usedAt(0);
    }
}
