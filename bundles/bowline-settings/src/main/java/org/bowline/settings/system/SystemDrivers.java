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
 * The drivers that apply settings to the operating system, and whether they may do so.
 *
 * @param reach whether they may, and can
 * @param drivers by the PID of the setting; used only where it can be reached
 */
public record SystemDrivers(Reach reach, Map<String, SystemDriver> drivers) {
    private static final Set<String> FAMILY = Set.of("debian", "ubuntu", "raspbian", "linuxmint");

    /** Whether settings reach it. */
    public enum Reach {
        /** They do. */
        OPEN,
        /** The host's operator did not allow it. */
        OFF,
        /** There are no drivers for it. */
        UNKNOWN
    }

    public SystemDrivers {
        drivers = Map.copyOf(drivers);
    }

    /** The same with one more driver. */
    public SystemDrivers with(String pid, SystemDriver driver) {
        Map<String, SystemDriver> all = new HashMap<>(drivers);
        all.put(pid, driver);
        return new SystemDrivers(reach, all);
    }

    /** Whether the driver of that setting may be used. Plain files can be written on any Linux. */
    public boolean reaches(String pid) {
        return reach == Reach.OPEN || reach == Reach.UNKNOWN && pid.equals(ContentFiles.PID);
    }

    /**
     * @param apply whether the operator allows it
     * @param folder in which its files lie
     * @param id as os-release has it
     */
    public static SystemDrivers of(boolean apply, Path folder, String id) {
        SystemRoot root = new SystemRoot(folder);
        boolean debian = FAMILY.contains(id) || root.has("/etc/debian_version");
        return new SystemDrivers(
                !apply ? Reach.OFF : debian ? Reach.OPEN : Reach.UNKNOWN,
                Map.of(
                        Ntp.PID, new TimeServers(root),
                        Dns.PID, new NameServers(root),
                        Proxy.PID, new WebProxy(root),
                        Certificates.PID, new CaCertificates(root),
                        SshKeys.PID, new AuthorizedKeys(root)));
    }
}
