package org.bowline.update.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bowline.api.identity.Host;
import org.bowline.update.plan.InstalledProduct;
import org.bowline.update.release.BundleIdentity;
import org.bowline.update.release.ReleaseHomes;
import org.osgi.framework.BundleContext;

/**
 * This host, as its launcher started the agent.
 *
 * @param product what the home brings from which the agent runs
 * @param homes from which it may run
 * @param releases the homes that came by releases
 * @param rest whether this host's own REST answers
 * @param ui whether its Local UI does
 * @param folder of this module, {@code data/update}
 * @param publishers folder of the publishers' keys
 * @param allowed those of them whom the group's settings name now; none: all
 * @param running the OSGi bundles of this agent
 */
public record ThisHost(
        InstalledProduct product,
        ActiveHome homes,
        ReleaseHomes releases,
        BooleanSupplier rest,
        BooleanSupplier ui,
        Path folder,
        Path publishers,
        Supplier<List<String>> allowed,
        Supplier<List<BundleIdentity>> running) {
    public static ThisHost of(BundleContext context, Host host, Supplier<List<String>> allowed) throws IOException {
        Path home = folder(context, "karaf.home");
        InstalledProduct product = InstalledProduct.read(home, folder(context, "karaf.etc"));
        ReleaseHomes releases = new ReleaseHomes(host.data().resolve("releases"));
        String running = context.getProperty("bowline.release"); // missing if the launcher knows of no other home
        ActiveHome homes = running == null || running.isEmpty()
                ? new ActiveHome(releases, ActiveHome.OWN, product, home)
                : new ActiveHome(releases, running, product, folder(context, "bowline.home.own"));
        HttpsProbe probe = new HttpsProbe(host::facts);
        return new ThisHost(
                product,
                homes,
                releases,
                probe::answers,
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
                    "system property " + property + " is not set; start the agent by its launcher");
        }
        return Path.of(value).toAbsolutePath().normalize();
    }
}
