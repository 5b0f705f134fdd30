package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.itests.ExternalProgram;

/**
 * Hosts that can run a kubelet, on a LAN of their own; see {@code itests/kubernetes-hosts}. This process is on the same
 * LAN. Several labs can exist at once. A lab is removed with all its processes and files when it is closed, or when
 * this JVM exits or is killed. Its addresses are then unreachable, and are never routed to the default gateway.
 */
public final class Lab implements AutoCloseable {
    private static final String SCRIPT =
            Inputs.checkout("itests/kubernetes-hosts").toString();
    private static final int FIRST_HOST = 11;

    private final Process owner;
    private final String number;
    private final Path directory;
    private int nextHost = FIRST_HOST;

    public Lab() throws IOException {
        // The separate session keeps Ctrl-C from interrupting the cleanup.
        owner = new ProcessBuilder("setsid", SCRIPT, "lab")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String line = owner.inputReader().readLine();
        if (line == null) {
            throw new IOException(SCRIPT + " could not create a lab; see its error output");
        }
        number = line.split(" ")[0];
        directory = Path.of(line.split(" ")[1]);
    }

    /** A directory that has the same path on this machine and on all hosts. It is removed with the lab. */
    public Path directory() {
        return directory;
    }

    /** An address in the lab's /24 subnet. This process is number 1, and hosts are numbered from 11. */
    public String address(int last) {
        return "10.79." + number + "." + last;
    }

    /** An address in a second /24 subnet on the same LAN, which this process can also reach. */
    public String addressElsewhere(int last) {
        return "10.80." + number + "." + last;
    }

    /**
     * Adds a host and powers it on. Not thread-safe.
     *
     * @param name the host name, at most 15 characters
     */
    public Host add(String name) throws IOException {
        Host host = new Host(name, address(nextHost++));
        host.powerOn();
        return host;
    }

    /** A host with one network interface, {@code eth0}. */
    public final class Host {
        private final String name;
        private volatile String address;
        private volatile boolean running;

        private Host(String name, String address) {
            this.name = name;
            this.address = address;
        }

        public String name() {
            return name;
        }

        public String address() {
            return address;
        }

        public boolean isRunning() {
            return running;
        }

        /** Boots the host with the files that it had before. It runs no programs yet. */
        public void powerOn() throws IOException {
            ExternalProgram.capture(List.of(SCRIPT, "up", number, name, address));
            running = true;
        }

        /** Disconnects the host and kills its processes. Unlike in a real power cut, unsynced writes survive. */
        public void powerOff() throws IOException {
            running = false;
            ExternalProgram.capture(List.of(SCRIPT, "off", number, name));
        }

        /** Replaces the host's address, immediately if the host is running. */
        public void changeAddress(String other) throws IOException {
            if (running) {
                run("ip addr del %s/24 dev eth0 && ip addr add %s/24 dev eth0".formatted(address, other));
            }
            address = other;
        }

        /** Runs a shell command on the host and returns its standard output; fails if the exit code is not zero. */
        public String run(String shellCommand) throws IOException {
            return ExternalProgram.capture(command("sh", "-c", shellCommand));
        }

        /** Returns the command line that runs a program on the host. */
        public List<String> command(String... program) {
            List<String> command = new ArrayList<>(List.of(SCRIPT, "on", number, name));
            command.addAll(List.of(program));
            return command;
        }
    }

    /** Blocks until the lab has been removed. Can be called from any thread, and more than once. */
    @Override
    public void close() {
        try {
            owner.getOutputStream().close();
            if (owner.onExit().join().exitValue() != 0) {
                throw new IOException("Could not remove the lab in " + directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
