package org.bowline.cli.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.cli.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/bowline} runs the cluster's kubectl and Helm without starting Java. */
class KubernetesClientsTest {
    @TempDir
    Path base;

    private String output = "";

    @BeforeEach
    void installClients() throws IOException {
        for (String name : List.of("kubectl", "helm")) {
            script("data/kubernetes/bin/" + name, "printf '%s|' " + name + " \"$KUBECONFIG\" \"$@\"; exit 42");
        }
        Files.createFile(base.resolve("data/kubernetes/admin.conf"));
        script("tools/bin/java", "echo java");
    }

    private void script(String path, String body) throws IOException {
        Path file = base.resolve(path);
        Files.createDirectories(file.getParent());
        LauncherFixture.installScript(Files.writeString(base.resolve("source"), "#!/bin/sh\n" + body + "\n"), file);
    }

    private int bowline(String baseVariable, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "src/main/sh/bowline"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("BOWLINE_BASE", baseVariable);
        builder.environment().put("KUBECONFIG", "/another/cluster");
        builder.environment().put("JAVA_HOME", base + "/tools");
        builder.environment().merge("PATH", base + "/tools/bin", (path, tools) -> tools + ":" + path);
        Process process = builder.start();
        output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return process.waitFor();
    }

    @Test
    void anOldJavaIsRefusedButIsNotNeededForKubectl() throws Exception {
        Files.writeString(base.resolve("tools/release"), "JAVA_VERSION=\"21.0.9\"\n");

        assertThat(bowline(base.toString(), "status")).isEqualTo(1);
        assertThat(output).contains("is Java 21", "JAVA_HOME");
        assertThat(bowline(base.toString(), "kubectl")).isEqualTo(42);
    }

    @Test
    void passesOnTheArgumentsAndTheExitCode() throws Exception {
        String config = base + "/data/kubernetes/admin.conf";

        assertThat(bowline(base.toString(), "kubectl", "get", "a b", "--host", "--"))
                .isEqualTo(42);
        assertThat(output).isEqualTo("kubectl|" + config + "|get|a b|--host|--|");
        assertThat(bowline("/elsewhere", "--base", base.toString(), "--", "helm", "--help"))
                .isEqualTo(42);
        assertThat(output).isEqualTo("helm|" + config + "|--help|");
    }

    @Test
    void leavesOtherCommandsToTheClient() throws Exception {
        assertThat(bowline("", "--host", "helm", "content:get", "kubectl")).isZero();
        assertThat(output).isEqualTo("java\n");
    }

    @Test
    void refusesARemoteHostAWorkerAndAnUnprivilegedUser() throws Exception {
        assertThat(bowline(base.toString(), "--host=edge-1", "kubectl")).isEqualTo(ExitCode.USAGE);

        Files.delete(base.resolve("data/kubernetes/admin.conf"));
        script("tools/bin/id", "echo 0");
        assertThat(bowline("", "--base=" + base, "kubectl")).isEqualTo(ExitCode.PRECONDITION);
        script("tools/bin/id", "echo 1000");
        assertThat(bowline("", "--base=" + base, "kubectl")).isEqualTo(ExitCode.NOT_ALLOWED);
    }
}
