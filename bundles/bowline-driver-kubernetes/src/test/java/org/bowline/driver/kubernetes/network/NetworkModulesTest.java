package org.bowline.driver.kubernetes.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.api.NetworkModule;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkModulesTest implements NetworkModule {
    private static final String BUNDLE = "example.policy";

    private final NodePaths paths;
    private final Set<String> installed = new HashSet<>(Set.of(BUNDLE));
    private long now;

    NetworkModulesTest(@TempDir Path root) {
        paths = new NodePaths(root);
    }

    @Override
    public Feature feature() {
        return Feature.NETWORK_POLICY;
    }

    @Override
    public List<Reason> problems(ClusterState state) {
        return List.of();
    }

    @Override
    public Optional<String> cniPlugin() {
        return Optional.of("#!/bin/sh\n[ $1 = remove ] && rm $0\n");
    }

    @Test
    void aPluginIsRemovedOnlyAMinuteAfterItsBundle() throws IOException {
        NetworkModules modules = new NetworkModules(paths, installed::contains, () -> now);
        modules.add(this, BUNDLE);
        assertThat(modules.installPlugins()).containsExactly(BUNDLE);

        NetworkModules restarted = new NetworkModules(paths, installed::contains, () -> now);
        now += 2 * NetworkModules.ABSENCE.toNanos();
        assertThat(restarted.installPlugins())
                .as("while the module does not run")
                .containsExactly(BUNDLE);
        installed.clear();
        assertThat(restarted.installPlugins()).as("during an update").containsExactly(BUNDLE);

        now += NetworkModules.ABSENCE.toNanos();
        assertThat(restarted.installPlugins()).isEmpty();
        assertThat(paths.cni().resolve(BUNDLE)).doesNotExist();
    }
}
