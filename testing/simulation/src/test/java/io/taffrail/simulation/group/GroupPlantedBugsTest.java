package io.taffrail.simulation.group;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The group simulation finds bugs planted in coordinators and members. */
@Tag("swarm")
@Tag("planted-bugs")
class GroupPlantedBugsTest {

    private static final int SEEDS = 2_000;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the log is not replayed, coordinator.CoordinatorLoader, onRecord, NOTHING",
        "an isolated gateway keeps its members, coordinator.Ownership, check, NOTHING",
        "an earlier write confirms an offset, coordinator.CoordinatorLogWriter, isLastBatchInFlight, NOTHING",
        "timers are not set, coordinator.CoordinatorTimers, schedule, NOTHING",
        "commits of the overtaken are taken, coordinator.group.offsets.CommitChecks, validate, NOTHING",
        "sessions never end, coordinator.group.consumer.MemberTimeouts, expire, NOTHING",
        "a partition is given before it is free, coordinator.group.consumer.PartitionOwners, isFreeFor, TRUE",
        "revocations are not waited for, coordinator.group.consumer.Reconciliation, stillOwns, NOTHING",
        "loaded members get no session, coordinator.group.consumer.MemberTimeouts, onLoaded, NOTHING",
        "a classic member is not told to rejoin, coordinator.group.consumer.ClassicMemberRequests, mustRejoin, NOTHING",
        "silent classic members stay, coordinator.group.classic.HeartbeatRules, onSessionEnds, NOTHING",
        "loaded classic members get no session, coordinator.group.classic.ClassicProtocol, onLoaded, NOTHING",
        "commits of another generation are taken, coordinator.group.classic.MemberValidation, ofCommit, NOTHING",
        "members that convert get no session, coordinator.group.convert.Upgrade, beginSession, NOTHING",
        "a removed member does not rejoin, clusterclient.GroupMember, rejoin, NOTHING",
        "a member does not revoke its partitions, clusterclient.GroupMember, onRevocationComplete, NOTHING",
    })
    void isFound(String what, String className, String methodName, Behaviour behaviour)
            throws Exception {
        find(what, className, methodName, behaviour, SEEDS);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "offsets are returned without confirming ownership, coordinator.CoordinatorLogWriter, isIdle, NOTHING",
        "a request from before the ownership is accepted, coordinator.OwnershipPeriod, mayBeOvertaken, NOTHING",
        "a restarted gateway resumes its old ownership, coordinator.CoordinatorRuntime, isOfThisRun, TRUE",
    })
    void isFoundBySome(String what, String className, String methodName, Behaviour behaviour)
            throws Exception {
        find(what, className, methodName, behaviour, 100_000);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a task is given before it is free, consumer.PartitionOwners, isFreeFor, TRUE",
        "a process gets two copies of a task, topology.TaskRole, hasCopy, NOTHING",
        "silent stream threads stay, streams.StreamsSessions, expire, NOTHING",
        "loaded stream threads get no session, streams.StreamsSessions, onLoaded, NOTHING",
    })
    void isFoundInAStreamsGroup(
            String what, String className, String methodName, Behaviour behaviour)
            throws Exception {
        var mutant =
                new MutantLoader("gateway.coordinator.group." + className, methodName, behaviour);
        BugHunt.in(StreamsGroupSimulation.class, mutant).mustFind(what, SEEDS);
    }

    private static void find(
            String what, String className, String methodName, Behaviour behaviour, int seeds)
            throws Exception {
        var mutant = new MutantLoader("gateway." + className, methodName, behaviour);
        BugHunt.in(GroupSimulation.class, mutant).mustFind(what, seeds);
    }
}
