package org.bowline.settings.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.settings.form.FormValues;

/**
 * Sets DNS servers and search domains: in a file for systemd-resolved if that answers for the host, else in
 * {@code resolv.conf} itself. Programs use only the first servers of that file, so it is replaced as a whole; the file
 * before it is kept beside it, and comes back.
 */
record NameServers(SystemRoot root) implements SystemDriver {
    static final String RESOLVED = "/etc/systemd/resolved.conf.d/bowline.conf";
    static final String FILE = "/etc/resolv.conf";
    static final String BEFORE = "/etc/resolv.conf.before-bowline";

    private static final String OURS = "# Written by Bowline; the file before it is resolv.conf.before-bowline.\n";

    @Override
    public void apply(FormValues values, boolean again) throws IOException {
        List<String> servers = values.all("servers");
        List<String> domains = values.all("searchDomains");
        boolean set = !servers.isEmpty() || !domains.isEmpty();
        boolean resolved = isResolved();
        if (root.write(RESOLVED, resolved && set ? section(servers, domains) : "") || again && resolved) {
            root.run("systemctl try-restart systemd-resolved.service", set && resolved);
        }
        if (set && !resolved) {
            keepWhatIsThere();
            root.write(FILE, OURS + lines(servers, domains));
        } else if (isOurs()) {
            giveBack();
        }
    }

    /** Whether systemd-resolved has put a link in place of the file. */
    private boolean isResolved() throws IOException {
        Path file = root.of(FILE);
        return Files.isSymbolicLink(file)
                && Files.readSymbolicLink(file).toString().contains("systemd/resolve");
    }

    private boolean isOurs() throws IOException {
        return !Files.isSymbolicLink(root.of(FILE)) && root.read(FILE).startsWith(OURS);
    }

    private void keepWhatIsThere() throws IOException {
        if (root.has(FILE) && !isOurs()) {
            root.copy(FILE, BEFORE);
        }
    }

    private void giveBack() throws IOException {
        if (root.has(BEFORE)) {
            Files.move(root.of(BEFORE), root.of(FILE), StandardCopyOption.ATOMIC_MOVE);
        } else {
            root.write(FILE, "");
        }
    }

    private static String section(List<String> servers, List<String> domains) {
        return "[Resolve]\n"
                + (servers.isEmpty() ? "" : "DNS=" + String.join(" ", servers) + "\n")
                + (domains.isEmpty() ? "" : "Domains=" + String.join(" ", domains) + "\n");
    }

    /** What is not set stays as it was. */
    private String lines(List<String> servers, List<String> domains) throws IOException {
        Stream<String> kept = root.read(BEFORE)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .filter(line -> servers.isEmpty() || !line.startsWith("nameserver"))
                .filter(line -> domains.isEmpty() || !line.matches("(search|domain)\\b.*"));
        Stream<String> set = Stream.concat(
                servers.stream().map(server -> "nameserver " + server),
                domains.isEmpty() ? Stream.empty() : Stream.of("search " + String.join(" ", domains)));
        return Stream.concat(set, kept).collect(Collectors.joining("\n", "", "\n"));
    }
}
