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
 * Sets DNS servers and search domains, using a drop-in file if the host runs systemd-resolved, or {@code resolv.conf}
 * otherwise. Resolvers use only the first few servers in {@code resolv.conf}, so the whole file is replaced. The
 * original is backed up, and restored when the setting is cleared.
 */
record NameServers(SystemRoot root) implements SystemDriver {
    static final String RESOLVED = "/etc/systemd/resolved.conf.d/bowline.conf";
    static final String FILE = "/etc/resolv.conf";
    static final String BEFORE = "/etc/resolv.conf.before-bowline";

    private static final String HEADER = "# Written by Bowline; the file before it is resolv.conf.before-bowline.\n";

    @Override
    public void apply(FormValues values, boolean force) throws IOException {
        List<String> servers = values.all("servers");
        List<String> domains = values.all("searchDomains");
        boolean set = !servers.isEmpty() || !domains.isEmpty();
        boolean resolved = isResolved();
        if (root.write(RESOLVED, resolved && set ? section(servers, domains) : "") || (force && resolved)) {
            root.run("systemctl try-restart systemd-resolved.service", set && resolved);
        }
        if (set && !resolved) {
            backUpOriginal();
            root.write(FILE, HEADER + lines(servers, domains));
        } else if (isManaged()) {
            restoreOriginal();
        }
    }

    /** Returns whether {@code resolv.conf} is a link to a file managed by systemd-resolved. */
    private boolean isResolved() throws IOException {
        Path file = root.of(FILE);
        return Files.isSymbolicLink(file)
                && Files.readSymbolicLink(file).toString().contains("systemd/resolve");
    }

    private boolean isManaged() throws IOException {
        return !Files.isSymbolicLink(root.of(FILE)) && root.read(FILE).startsWith(HEADER);
    }

    private void backUpOriginal() throws IOException {
        if (root.has(FILE) && !isManaged()) {
            root.copy(FILE, BEFORE);
        }
    }

    private void restoreOriginal() throws IOException {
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

    /** Builds the new file, keeping the original lines for anything that is not set. */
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
