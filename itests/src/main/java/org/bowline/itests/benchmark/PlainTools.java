package org.bowline.itests.benchmark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Site;

/** The baselines for the benchmark: a chain of socat relays over TLS, OpenSSL's SHA-256, and rsync. */
final class PlainTools {
    private static final int PORT = 7000;
    private static final String SOCAT = "socat -u -b 131072 ";

    /** Both ends present a certificate, as agents do. */
    private static final String KEYS = ",pf=ip4,cert=tls.pem,key=tls.key,cafile=tls.pem,verify=1";

    /** Matches a duration in the output of the shell's {@code times} command. */
    private static final Pattern TIME = Pattern.compile("(\\d+)m([\\d.]+)s");

    private static final Pattern RSYNC_SENT = Pattern.compile("Total bytes sent: (\\d+)");

    private final Path folder;

    /**
     * @param seconds the time until the last host had the file
     * @param cpuSeconds the total CPU time of all hosts
     */
    record Copy(double seconds, double cpuSeconds) {}

    /** @param folder the directory for the key and the copies */
    PlainTools(Path folder) {
        this.folder = folder;
    }

    /** Sends the file from the first host through all the others. Each host writes it to disk and forwards it. */
    Copy chain(List<Node> nodes, Payload payload) throws IOException {
        Node leader = nodes.get(0);
        awaitCpuSeconds(shell(
                leader,
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=chain"
                        + " -keyout tls.key -out tls.pem 2>/dev/null",
                payload));
        List<Process> processes = new ArrayList<>();
        for (int i = nodes.size() - 1;
                i > 0;
                i--) { // start with the last host, because each one immediately connects to the next
            String onward = i == nodes.size() - 1 ? " > copy-" + i : " | tee copy-" + i + " | " + to(nodes.get(i + 1));
            Process relay = shell(
                    nodes.get(i), SOCAT + "OPENSSL-LISTEN:" + PORT + ",reuseaddr" + KEYS + " -" + onward, payload);
            Site.await("socat listens", Site.TIMEOUT, () -> listens(relay));
            processes.add(relay);
        }
        long began = System.nanoTime();
        processes.add(0, shell(leader, to(nodes.get(1)) + " < \"$2\"", payload));
        double cpuSeconds = 0;
        for (Process process : processes) {
            cpuSeconds += awaitCpuSeconds(process);
        }
        Copy copy = new Copy((System.nanoTime() - began) / 1e9, cpuSeconds);
        for (int i = 1; i < nodes.size(); i++) {
            checkAndDelete(folder.resolve("copy-" + i), payload);
        }
        return copy;
    }

    /**
     * Returns the CPU time that OpenSSL needs to compute the file's SHA-256. This varies by up to a factor of five
     * between processors.
     */
    double sha256(Node node, Payload payload) throws IOException {
        return awaitCpuSeconds(shell(node, "openssl dgst -sha256 \"$2\" > /dev/null", payload));
    }

    private static String to(Node next) {
        return SOCAT + "- OPENSSL:" + next.link().ip() + ":" + PORT + KEYS + ",commonname=chain";
    }

    /** Starts a script in the folder, with the file as {@code $2}. */
    private Process shell(Node node, String script, Payload payload) throws IOException {
        String timed = "cd \"$1\" && " + script + " && times";
        return node.start(List.of(
                "sh", "-c", timed, "sh", folder.toString(), payload.file().toString()));
    }

    private static boolean listens(Process relay) throws IOException {
        String sockets = Files.readString(Path.of("/proc/" + relay.pid() + "/net/tcp"));
        return sockets.contains(":%04X 00000000:0000 0A".formatted(PORT));
    }

    /** Waits for a script to exit, and returns the CPU time of its child processes. */
    private static double awaitCpuSeconds(Process script) throws IOException {
        String times = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (script.onExit().join().exitValue() != 0) {
            throw new IOException("openssl or socat ended with " + script.exitValue());
        }
        return TIME.matcher(times)
                .results()
                .mapToDouble(time -> 60 * Integer.parseInt(time.group(1)) + Double.parseDouble(time.group(2)))
                .sum();
    }

    /**
     * Returns the number of bytes that {@code rsync -z} sends to turn the old file into the new one, excluding TCP and
     * TLS overhead.
     */
    long rsync(Payload old, Payload next) throws IOException {
        Path copy = Files.copy(old.file(), folder.resolve("copy"), StandardCopyOption.REPLACE_EXISTING);
        String statistics = ExternalProgram.run(
                "rsync",
                "-zIL",
                "--no-whole-file",
                "--stats",
                "--no-h",
                next.file().toString(),
                copy.toString());
        checkAndDelete(copy, next);
        Matcher sent = RSYNC_SENT.matcher(statistics);
        if (!sent.find()) {
            throw new IOException("rsync did not report the bytes sent: " + statistics);
        }
        return Long.parseLong(sent.group(1));
    }

    /** Returns how many seconds {@code rsync --fsync} takes to make several local copies of a directory in parallel. */
    double rsync(SmallFiles files, int copies) throws IOException {
        List<Path> targets = IntStream.range(0, copies)
                .mapToObj(i -> folder.resolve("copy-" + i))
                .toList();
        List<Process> processes = new ArrayList<>();
        long began = System.nanoTime();
        for (Path target : targets) {
            processes.add(new ProcessBuilder("rsync", "-r", "--fsync", files.folder() + "/", target.toString())
                    .inheritIO()
                    .start());
        }
        processes.forEach(process -> process.onExit().join());
        double seconds = (System.nanoTime() - began) / 1e9;
        for (Path target : targets) {
            files.check(target);
            ExternalProgram.run("rm", "-r", target.toString());
        }
        return seconds;
    }

    private static void checkAndDelete(Path copy, Payload payload) throws IOException {
        payload.check(copy.toString(), Files.newInputStream(copy));
        Files.delete(copy);
    }
}
