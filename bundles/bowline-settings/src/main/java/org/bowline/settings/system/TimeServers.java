package org.bowline.settings.system;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.bowline.settings.form.FormValues;

/** Configures NTP servers for chrony if it is installed, and otherwise for systemd-timesyncd. */
record TimeServers(SystemRoot root) implements SystemDriver {
    static final String CHRONY = "/etc/chrony/sources.d/bowline.sources";
    static final String CHRONYD = "/usr/sbin/chronyd";
    static final String TIMESYNCD = "/etc/systemd/timesyncd.conf.d/bowline.conf";

    /** Matches the {@code sourcedir} directive in the output of {@code chronyd -p}. */
    private static final String SOURCEDIR = "^sourcedir (.* )?/etc/chrony/sources[.]d/?( |$)";

    @Override
    public void apply(FormValues values, boolean force) throws IOException {
        List<String> servers = values.all("servers");
        boolean set = !servers.isEmpty();
        boolean chrony = root.has(CHRONYD); // chrony's directory remains after chrony is uninstalled
        boolean sources = root.write(CHRONY, chrony ? sources(servers) : "");
        boolean timesyncd = root.write(TIMESYNCD, chrony ? "" : section(servers));
        if (chrony && (sources || force)) {
            root.run("chronyc reload sources", set);
        }
        if (chrony && set) {
            requireSourcedir();
        }
        if (timesyncd || (force && !chrony)) {
            root.run("systemctl try-restart systemd-timesyncd.service", set && !chrony);
        }
    }

    /**
     * Checks that {@code chrony.conf} includes the sources directory. A custom file may omit it, in which case a reload
     * would silently ignore the servers.
     */
    private void requireSourcedir() throws IOException {
        try {
            root.run(CHRONYD + " -p | grep -Eiq '" + SOURCEDIR + "'", true);
        } catch (IOException e) {
            throw new IOException(
                    "chrony is ignoring Bowline's time servers. Add \"sourcedir /etc/chrony/sources.d\" to"
                            + " chrony.conf and restart chrony",
                    e);
        }
    }

    private static String sources(List<String> servers) {
        return servers.stream().map(server -> "server " + server + " iburst\n").collect(Collectors.joining());
    }

    private static String section(List<String> servers) {
        return servers.isEmpty() ? "" : "[Time]\nNTP=" + String.join(" ", servers) + "\n";
    }
}
