package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.Futures;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code taffrail cluster mode}: shows or changes whether the cluster is passive. */
@Command(
        name = "mode",
        description =
                "Show or change the cluster's mode. A passive cluster rejects writes, and runs no queue, webhook, schedule or inbound endpoint.",
        mixinStandardHelpOptions = true)
public final class ModeCommand implements Callable<Integer> {

    private static final String SETTING = "cluster.passive";
    private static final ConfigResource CLUSTER =
            new ConfigResource(ConfigResource.Type.BROKER, "");

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private Output output = new Output();
    @Mixin private DryRunOptions planned = new DryRunOptions();

    @Parameters(arity = "0..1", paramLabel = "MODE", description = "active or passive.")
    private @Nullable String wanted;

    @Override
    public Integer call() {
        if (wanted != null && !List.of("active", "passive").contains(wanted)) {
            throw new CommandFailure(
                    "The mode '" + wanted + "' is unknown. Use active or passive.");
        }
        try (Admin admin = cluster.admin()) {
            String before =
                    Futures.get(admin.describeConfigs(List.of(CLUSTER)).all()).values().stream()
                                    .anyMatch(each ->
                                            each.get(SETTING) instanceof ConfigEntry entry
                                                    && Boolean.parseBoolean(entry.value().strip()))
                            ? "passive"
                            : "active";
            if (wanted == null) {
                output.print(Map.of("mode", before), before);
            } else {
                change(admin, before, wanted);
            }
        }
        return 0;
    }

    private void change(Admin admin, String before, String after) {
        boolean isApplied =
                planned.confirm(Plan.of("change_mode", "before", before, "after", after));
        boolean isPassive = after.equals("passive");
        var change =
                new AlterConfigOp(
                        new ConfigEntry(SETTING, Boolean.toString(isPassive)),
                        AlterConfigOp.OpType.SET);
        Futures.get(
                admin.incrementalAlterConfigs(
                                Map.of(CLUSTER, List.of(change)),
                                new AlterConfigsOptions().validateOnly(!isApplied))
                        .all());
        output.print(
                planned.json(Map.of("before", before, "mode", after, "dry_run", !isApplied)),
                "the cluster at %s %s %s"
                        .formatted(cluster.brokers(), isApplied ? "is" : "would be", after));
        output.note(
                isPassive
                        ? "To undo this, run `taffrail cluster mode active`."
                        : "A node that starts with --passive makes it passive again.");
    }
}
