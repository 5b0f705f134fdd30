package org.bowline.settings.system;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.bowline.settings.form.BuiltInForms.Certificates;
import org.bowline.settings.form.BuiltInForms.ContentFiles;
import org.bowline.settings.form.BuiltInForms.Dns;
import org.bowline.settings.form.BuiltInForms.Ntp;
import org.bowline.settings.form.BuiltInForms.Proxy;
import org.bowline.settings.form.BuiltInForms.SshKeys;

/**
 * The drivers that apply settings to the operating system.
 *
 * @param reach whether the drivers can be used on this host
 * @param drivers the drivers, by the PID of their setting
 */
public record SystemDrivers(Reach reach, Map<String, SystemDriver> drivers) {
    private static final Set<String> FAMILY = Set.of("debian", "ubuntu", "raspbian", "linuxmint");

    /** Whether settings can be applied to the operating system. */
    public enum Reach {
        /** Settings are applied. */
        OPEN,
        /** {@code system.apply} is disabled. */
        OFF,
        /** There are no drivers for this operating system. */
        UNKNOWN,
        /** {@code system.apply} is enabled, but the agent cannot write to {@code /etc}. */
        UNPRIVILEGED;

        /**
         * Returns whether a setting's driver may run. The driver for content files does not require Debian or access to
         * /etc.
         */
        public boolean allows(String pid) {
            return this == OPEN || (this != OFF && pid.equals(ContentFiles.PID));
        }
    }

    public SystemDrivers {
        drivers = Map.copyOf(drivers);
    }

    /** Returns a copy with an additional driver. */
    public SystemDrivers with(String pid, SystemDriver driver) {
        Map<String, SystemDriver> all = new HashMap<>(drivers);
        all.put(pid, driver);
        return new SystemDrivers(reach, all);
    }

    /**
     * @param apply the value of {@code system.apply}
     * @param folder the root of the operating system's files
     * @param id the {@code ID} from os-release
     */
    public static SystemDrivers of(boolean apply, Path folder, String id) {
        SystemRoot root = new SystemRoot(folder);
        boolean debian = FAMILY.contains(id) || root.has("/etc/debian_version");
        Reach onDebian = root.isReadOnly() ? Reach.UNPRIVILEGED : Reach.OPEN;
        return new SystemDrivers(
                !apply ? Reach.OFF : debian ? onDebian : Reach.UNKNOWN,
                Map.of(
                        Ntp.PID, new TimeServers(root),
                        Dns.PID, new NameServers(root),
                        Proxy.PID, new WebProxy(root),
                        Certificates.PID, new CaCertificates(root),
                        SshKeys.PID, new AuthorizedKeys(root)));
    }
}
