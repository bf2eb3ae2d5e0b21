package io.taffrail.controller;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the settings from the leading controller's properties file into the metadata, so that all
 * controllers use them for elections and all brokers for acknowledgements. Decisions depend only on
 * the image, never on a file.
 */
final class FileSettings implements MetadataLog.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(FileSettings.class);
    private static final String PRINCIPAL = "Controller";

    private final MetadataLog log;
    private final Loop loop;
    private final Map<String, String> settings;

    FileSettings(MetadataLog log, Loop loop, ControllerConfig config) {
        this.log = log;
        this.loop = loop;
        var all = new TreeMap<>(BrokerConfigs.ofCluster(config.brokerDefaults()));
        all.put(BrokerConfigs.BROKER_SESSION_TIMEOUT_MS, Long.toString(config.sessionTimeoutMs()));
        this.settings = all;
    }

    @Override
    public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
        if (before.clusterId().isEmpty() && !after.clusterId().isEmpty()) {
            loop.execute(this::write);
        }
    }

    @Override
    public void onSnapshot(MetadataImage image) {}

    @Override
    public void onLeadership(boolean isLeader) {
        if (isLeader) {
            loop.execute(this::write);
        }
    }

    private void write() {
        MetadataImage image = log.image();
        boolean isDue =
                log.isLeader()
                        && !image.clusterId().isEmpty()
                        && !image.configs(ConfigResource.CONTROLLERS).equals(settings);
        if (!isDue) {
            return;
        }
        List<ConfigEdit> edits =
                settings.entrySet().stream()
                        .map(setting ->
                                new ConfigEdit(
                                        setting.getKey(),
                                        ConfigEdit.Operation.SET,
                                        setting.getValue()))
                        .toList();
        log.propose(new AlterConfigs(ConfigResource.CONTROLLERS, edits, true), PRINCIPAL)
                .thenAccept(FileSettings::onReply);
    }

    private static void onReply(CommandReply reply) {
        if (reply instanceof Rejected rejected) {
            LOG.warn(
                    "the settings in this controller's file are not applied to the cluster yet: {}",
                    rejected.rejected().message());
        }
    }
}
