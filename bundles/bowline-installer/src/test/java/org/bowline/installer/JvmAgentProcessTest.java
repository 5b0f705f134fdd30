package org.bowline.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;

/** Runs a separate JVM, because the code under test exits the process. */
class JvmAgentProcessTest {
    /** Simulates Karaf's main thread, which waits for the framework to stop and then exits with code 0. */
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
    void anOrderlyShutdownExitsWithTheRestartCode() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes = System.getProperty("java.class.path");

        Process agent = new ProcessBuilder(java, "-cp", classes, Agent.class.getName())
                .inheritIO()
                .start();

        assertThat(agent.waitFor()).isEqualTo(AgentProcess.RESTART_EXIT_CODE);
    }

    @Test
    void anUnknownParentDoesNotMeanThatTheLauncherHasExited() {
        assertThat(JvmAgentProcess.isGone(4711, Optional.of(4711L))).isFalse();
        assertThat(JvmAgentProcess.isGone(4711, Optional.empty())).isFalse(); // no free file descriptor
        assertThat(JvmAgentProcess.isGone(4711, Optional.of(1L))).isTrue();
    }
}
