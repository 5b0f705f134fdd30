package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.bowline.api.Reason;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.peers.HealthCheck;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.BundleContext;

class GroupStarterTest {
    @TempDir
    Path data;

    private final List<Object> registered = new CopyOnWriteArrayList<>();

    private HealthCheck health;

    private record Settings(long election_timeout_ms) implements GroupStarter.Config {
        @Override
        public Class<? extends Annotation> annotationType() {
            return GroupStarter.Config.class;
        }
    }

    private BundleContext context() {
        return proxy(BundleContext.class, (self, method, arguments) -> {
            registered.add(arguments[0]);
            if (arguments[0] == HealthCheck.class) {
                health = (HealthCheck) arguments[1];
            }
            return proxy(method.getReturnType(), (same, gone, nothing) -> null);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void registersTheGroupOnceItsDirectoryIsWritable() throws IOException {
        LoopbackNetwork network = new LoopbackNetwork();
        Endpoint at = network.reserve();
        TestIdentity identity = new TestIdentity();
        MemoryTrust trust = new MemoryTrust(identity.trusted(at));
        TestHost host = TestHost.linkable("a", data, at);
        Path obstacle = Files.writeString(data.resolve("group"), "no directory");
        try (LoopbackPeers peers = new LoopbackPeers(network.join(at, identity, trust), trust)) {
            GroupStarter starter = new GroupStarter(
                    context(),
                    peers,
                    trust,
                    identity,
                    host,
                    new MemoryPresence(new MemoryPresence.Board(), identity.id(), host.bootId()),
                    new Settings(800));
            starter.start();
            await().until(() -> health.problem().isPresent());

            Files.delete(obstacle);

            await().until(() -> registered.contains(Group.class));
            assertThat(health.problem()).isEmpty();
            starter.stop();
        }
    }

    /** The suggested fix must not be to delete an intact file that merely has the wrong owner. */
    @Test
    void aPermissionErrorNamesTheFileAndSuggestsChown() {
        Path meta = data.resolve("group/raft-meta");
        Exception denied = new IOException(new AccessDeniedException(meta.toString()));

        Reason problem = GroupHealth.cannotOpen(denied, data.resolve("group"));

        assertThat(problem.detail()).contains(meta.toString());
        assertThat(problem.fix())
                .contains("chown -R", data.resolve("group").toString())
                .doesNotContain("link it again");
    }

    @Test
    void aTimeoutDoesNotAdviseDiscardingTheState() {
        Exception timeout = new IOException("no response within 30000 ms", new TimeoutException());

        assertThat(GroupHealth.cannotOpen(timeout, data).fix()).doesNotContain(data.toString(), "link it again");
    }
}
