package org.bowline.settings.system;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.bowline.settings.form.FormValues;

/** NTP servers, for chrony where it is installed, else for systemd-timesyncd. */
record TimeServers(SystemRoot root) implements SystemDriver {
    static final String CHRONY = "/etc/chrony/sources.d/bowline.sources";
    static final String CHRONYD = "/usr/sbin/chronyd";
    static final String TIMESYNCD = "/etc/systemd/timesyncd.conf.d/bowline.conf";

    /** The line of chrony's configuration, as it prints that with all included files. */
    private static final String READ = "^sourcedir (.* )?/etc/chrony/sources[.]d/?( |$)";

    @Override
    public void apply(FormValues values, boolean again) throws IOException {
        List<String> servers = values.all("servers");
        boolean set = !servers.isEmpty();
        boolean chrony = root.has(CHRONYD); // its folder outlives it
        boolean sources = root.write(CHRONY, chrony ? sources(servers) : "");
        boolean timesyncd = root.write(TIMESYNCD, chrony ? "" : section(servers));
        if (chrony && (sources || again)) {
            root.run("chronyc reload sources", set);
        }
        if (chrony && set) {
            requireRead();
        }
        if (timesyncd || again && !chrony) {
            root.run("systemctl try-restart systemd-timesyncd.service", set && !chrony);
        }
    }

    /** An operator's own {@code chrony.conf} may name no such folder; a reload does not say so. */
    private void requireRead() throws IOException {
        try {
            root.run(CHRONYD + " -p | grep -Eiq '" + READ + "'", true);
        } catch (IOException e) {
            throw new IOException(
                    "chrony does not read them: add \"sourcedir /etc/chrony/sources.d\" to"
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
