package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;

/** Finds Kubernetes daemons in this machine's process table, without asking an agent or entering a host. */
final class Daemons {
    private static final Set<String> NAMES = Set.of(
            "etcd",
            "kube-apiserver",
            "kube-controller-manager",
            "kube-scheduler",
            "containerd",
            "kubelet",
            "kube-proxy");

    /** The process IDs are those of this machine's PID namespace. */
    record Daemon(String host, String name, long pid, long parent) {}

    private Daemons() {}

    static List<Daemon> on(List<Agent> agents) throws IOException {
        List<Daemon> found = new ArrayList<>();
        for (String line : ExternalProgram.run("ps", "-eww", "-o", "pid=,ppid=,args=")
                .lines()
                .toList()) {
            String[] words = line.strip().split(" +");
            String name = words[2].substring(words[2].lastIndexOf('/') + 1);
            boolean daemon = NAMES.contains(name) && !line.contains(" --version"); // that only checks the flags
            for (Agent agent : agents) {
                if (daemon && Path.of(words[2]).startsWith(agent.base())) {
                    found.add(new Daemon(agent.name(), name, Long.parseLong(words[0]), Long.parseLong(words[1])));
                }
            }
        }
        // Between fork and exec, a daemon's child has the same command line as the daemon.
        return found.stream()
                .filter(one -> found.stream().noneMatch(other -> other.pid() == one.parent()))
                .toList();
    }

    /** Returns the daemons that run more than once on their host. */
    static List<Daemon> duplicates(List<Agent> agents) throws IOException {
        List<Daemon> found = new ArrayList<>(on(agents));
        found.retainAll(on(agents)); // a single listing is not atomic, and can show a process and its successor
        return found.stream()
                .filter(one -> found.stream()
                        .anyMatch(other -> other.pid() != one.pid()
                                && other.host().equals(one.host())
                                && other.name().equals(one.name())))
                .toList();
    }
}
