package org.bowline.update.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bowline.api.identity.Host;
import org.bowline.update.plan.InstalledAgent;
import org.bowline.update.release.BundleIdentity;
import org.bowline.update.release.ReleaseInstallations;
import org.osgi.framework.BundleContext;

/**
 * The environment in which the launcher started this agent.
 *
 * @param agent the running agent
 * @param installations the installation directories that the agent can run from
 * @param releases the installation directories that were unpacked from releases
 * @param rest whether this host's REST API responds
 * @param ui whether this host's Local UI responds
 * @param folder this module's directory, {@code data/update}
 * @param publishers the directory that contains the publisher keys
 * @param allowed the keys that the group's settings currently allow; an empty list allows all keys
 * @param running the OSGi bundles of this agent
 */
public record ThisHost(
        InstalledAgent agent,
        ActiveInstallation installations,
        ReleaseInstallations releases,
        BooleanSupplier rest,
        BooleanSupplier ui,
        Path folder,
        Path publishers,
        Supplier<List<String>> allowed,
        Supplier<List<BundleIdentity>> running) {
    public static ThisHost of(BundleContext context, Host host, Supplier<List<String>> allowed) throws IOException {
        Path home = folder(context, "karaf.home");
        InstalledAgent product = InstalledAgent.read(home, folder(context, "karaf.etc"));
        ReleaseInstallations releases = new ReleaseInstallations(host.data().resolve("releases"));
        String running = context.getProperty("bowline.release"); // unset if the launcher cannot switch releases
        ActiveInstallation homes = running == null || running.isEmpty()
                ? new ActiveInstallation(releases, ActiveInstallation.OWN, product, home)
                : new ActiveInstallation(releases, running, product, folder(context, "bowline.home.own"));
        HttpsProbe probe = new HttpsProbe(host::facts);
        return new ThisHost(
                product,
                homes,
                releases,
                probe::isRestReady,
                probe::servesUi,
                host.data().resolve("update"),
                folder(context, "bowline.etc").resolve("publishers"),
                allowed,
                () -> Stream.of(context.getBundles())
                        .map(bundle -> BundleIdentity.of(bundle.getHeaders("")::get))
                        .toList());
    }

    private static Path folder(BundleContext context, String property) {
        String value = context.getProperty(property);
        if (value == null || value.isBlank()) {
            throw new IllegalStateException(
                    "System property " + property + " is not set; start the agent with its launcher");
        }
        return Path.of(value).toAbsolutePath().normalize();
    }
}
