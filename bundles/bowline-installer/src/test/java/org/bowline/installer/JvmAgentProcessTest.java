package org.bowline.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;

/** With a JVM of its own, since that ends. */
class JvmAgentProcessTest {
    /** Karaf's main thread, which waits for its framework to stop and then ends the JVM with 0. */
    static final class Agent {
        public static void main(String[] args) throws InterruptedException {
            CountDownLatch stopped = new CountDownLatch(1);
            Bundle framework = (Bundle) Proxy.newProxyInstance(
                    Agent.class.getClassLoader(), new Class<?>[] {Bundle.class}, (proxy, method, values) -> {
                        assertThat(method.getName()).isEqualTo("stop");
                        stopped.countDown();
                        return null;
                    });
            new JvmAgentProcess(framework, null, null).shutDownForRestart();
            stopped.await();
            System.exit(0);
        }
    }

    @Test
    void whoMovesOutStopsInOrderAndIsStartedAgain() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes = System.getProperty("java.class.path");

        Process agent = new ProcessBuilder(java, "-cp", classes, Agent.class.getName())
                .inheritIO()
                .start();

        assertThat(agent.waitFor()).isEqualTo(AgentProcess.START_AGAIN);
    }

    @Test
    void aLauncherIsNotGoneBecauseTheMachineDoesNotTellTheParent() {
        assertThat(JvmAgentProcess.isGone(4711, Optional.of(4711L))).isFalse();
        assertThat(JvmAgentProcess.isGone(4711, Optional.empty())).isFalse(); // as without a free file
        assertThat(JvmAgentProcess.isGone(4711, Optional.of(1L))).isTrue();
    }
}
