package org.bowline.registry.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.bowline.registry.api.ImageRegistry;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.DetailCommand;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.UsageException;

/** {@code content:registry}: shows this host's registry and how to configure an engine to pull from it. */
@Service
@RequiresRole(Role.VIEWER)
@Command(scope = "content", name = "registry", description = "Shows how container engines pull from this host.")
@Examples({"content:registry", "content:registry podman > /etc/containers/registries.conf.d/90-bowline.conf"})
public final class RegistryCommand extends DetailCommand {

    @Argument(
            name = "engine",
            description = "Prints only the file for this engine: podman, containerd or docker.",
            multiValued = true)
    @Completion(
            value = StringsCompleter.class,
            values = {"podman", "containerd", "docker"})
    List<String> words;

    @Option(name = "--write", description = "Writes the engine's file. Requires 'bowline manage-host' or system.apply.")
    boolean write;

    @Override
    protected int run(CommandOutput out) throws Exception {
        if (write) {
            require(Role.ADMIN);
        }
        String engine = write ? required(words, "engine") : argument(words, "engine");
        ImageRegistry registry = service(ImageRegistry.class);
        ImageRegistry.View view = registry.view();
        view.problem().ifPresent(problem -> out.warn("The registry is unavailable. " + problem));
        if (engine == null) {
            print(out, view, () -> show(out, view));
        } else {
            ImageRegistry.Mirror mirror = view.mirrors().stream()
                    .filter(one -> one.engine().equals(engine))
                    .findFirst()
                    .orElseThrow(() -> new UsageException("The supported engines are podman, containerd and docker."));
            if (write) {
                print(
                        out,
                        registry.write(engine, out.actor()),
                        () -> out.line("Wrote %s. %s", mirror.path(), mirror.note()));
            } else {
                print(out, mirror, () -> mirror.text().lines().forEach(line -> out.line("%s", line)));
            }
        }
        return view.problem().isEmpty() ? OK : PARTIAL_FAILURE;
    }

    private static void show(CommandOutput out, ImageRegistry.View view) {
        out.line(
                "Engines on this host pull from %s. To print an engine's file, run content:registry ENGINE.",
                view.address());
        for (ImageRegistry.Mirror mirror : view.mirrors()) {
            out.line("");
            out.line("%-11s %s", mirror.engine(), mirror.path());
            out.line("%-11s %s", "", mirror.note());
        }
    }
}
