package io.taffrail.gateway.webhook;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Webhook;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One webhook's targets during an erasure. Any gateway reads and deletes them itself, because a
 * request to the webhook's gateway would have the key in its URL. Calls block.
 */
public final class ErasedTargets implements AutoCloseable {
    private final SealedTargets sealed;
    private final Targets targets;
    private final @Nullable Outlet local;

    public ErasedTargets(WebhookWorkers workers, Webhook webhook) {
        Webhook.Id id = webhook.id();
        WebhookServices services = workers.services();
        this.sealed = new SealedTargets(webhook.secrets().getFirst());
        if (workers.outlet(id) instanceof CallResult.Success<Outlet>(Outlet outlet)
                && outlet.targets instanceof Targets own) {
            this.local = outlet;
            this.targets = own;
        } else {
            WorkQueue queue =
                    orProblem(services.queues().directory())
                            .of(id.topic(), id.group(), Access.unrestricted(webhook.creator()));
            this.local = null;
            this.targets = new Targets(webhook, services, queue, new DeliveryLog(id, services));
        }
    }

    public CallResult<List<String>> keys(Predicate<String> isErased) {
        return targets.all().map(all -> all.map(Target::key).filter(isErased).toList());
    }

    /** With its backlog. */
    public CallResult<Done> delete(String key) {
        return targets.delete(key);
    }

    /** The key of the target's records in the topic of targets. */
    public byte[] recordKey(String key) {
        return sealed.recordKey(key);
    }

    @Override
    public void close() {
        if (local == null) {
            targets.table.close();
        } else {
            // An event that is being written must precede the end that the erasure reads.
            local.log.flush();
        }
    }
}
