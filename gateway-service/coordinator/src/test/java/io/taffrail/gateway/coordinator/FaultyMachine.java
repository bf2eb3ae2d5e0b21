package io.taffrail.gateway.coordinator;

import io.taffrail.kernel.metadata.MetadataImage;
import java.util.concurrent.atomic.AtomicReference;

/** A state machine with an injected bug: it performs a step and then throws, once. */
final class FaultyMachine<Q extends CoordinatorRequest<?>, E>
        implements CoordinatorStateMachine<Q, E> {

    /** The step at which it throws. */
    enum Step {
        REQUEST,
        REPLAY,
        LOADED
    }

    private final CoordinatorStateMachine<Q, E> machine;
    private final AtomicReference<Step> fault;
    private boolean isLoaded;

    /**
     * @param fault the step at which to throw next; cleared afterwards
     */
    FaultyMachine(CoordinatorStateMachine<Q, E> machine, AtomicReference<Step> fault) {
        this.machine = machine;
        this.fault = fault;
    }

    private void after(Step step) {
        if (fault.compareAndSet(step, null)) {
            throw new IllegalStateException("a planted bug in " + step);
        }
    }

    @Override
    public void handle(Call<? extends Q> call, Turn<E> turn) {
        machine.handle(call, turn);
        after(Step.REQUEST);
    }

    @Override
    public Growth growth(Q request) {
        return machine.growth(request);
    }

    @Override
    public long unwrittenBytes() {
        return machine.unwrittenBytes();
    }

    @Override
    public void expire(Object timer, Turn<E> turn) {
        machine.expire(timer, turn);
    }

    @Override
    public void replay(E entry) {
        machine.replay(entry);
        if (!isLoaded) {
            after(Step.REPLAY);
        }
    }

    @Override
    public void onOvertaken() {
        machine.onOvertaken();
    }

    @Override
    public void onLoaded(Turn<E> turn) {
        isLoaded = true;
        machine.onLoaded(turn);
        after(Step.LOADED);
    }

    @Override
    public void onMetadata(MetadataImage before, Turn<E> turn) {
        machine.onMetadata(before, turn);
    }
}
