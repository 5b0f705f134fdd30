package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;

/** A working copy of {@code examples/sites/ferry} for a lab, together with the files that it names. */
public final class ExampleSite {
    /** The value of the variable {@code ship}, which names the cluster and its domain. */
    public static final String SHIP = "aurora";

    /** Where the first host has its backup disk. */
    public static final String DISK = "/opt/usb";

    private final KubernetesSite site;
    private final Path directory;

    public ExampleSite(KubernetesSite site) throws IOException {
        this.site = site;
        directory = Files.createDirectories(site.lab().directory().resolve("ferry"));
        Files.copy(Inputs.checkout("examples/sites/ferry/site.yaml"), file());
        link(Inputs.bundle(Inputs.VERSION));
        link(Inputs.application("guestbook-1.0.0.tar"));
    }

    /** Makes a host trust the key that signs the example's packages. */
    public static void trustPublisher(Agent agent) throws IOException {
        for (String kind : List.of("applications", "sites")) {
            Path keys = Files.createDirectories(agent.base().resolve("etc/publishers/" + kind));
            Files.copy(Inputs.application("acme.pem"), keys.resolve("acme.pem"));
        }
    }

    /** Returns the name by which the site file refers to a Kubernetes bundle. */
    public static String bundleName(String version) throws IOException {
        return Inputs.bundle(version).getFileName().toString();
    }

    /** The site file. */
    public Path file() {
        return directory.resolve("site.yaml");
    }

    /** Puts a file beside the site file, and returns its name. */
    public String link(Path file) throws IOException {
        Files.createSymbolicLink(directory.resolve(file.getFileName()), file.toAbsolutePath());
        return file.getFileName().toString();
    }

    /** Replaces the first occurrence of a text in the site file. */
    public void edit(String from, String to) throws IOException {
        String text = Files.readString(file());
        if (!text.contains(from)) {
            throw new IllegalArgumentException("site.yaml does not contain " + from);
        }
        Files.writeString(file(), text.replaceFirst(Pattern.quote(from), Matcher.quoteReplacement(to)));
    }

    /** Packs and signs the site file, and returns the package, which has the given name. */
    public Path pack(String name, String... options) throws IOException {
        Path output = directory.resolve(name);
        List<String> command = new ArrayList<>(List.of(
                site.agents().get(0).home().resolve("bin/bowline").toString(),
                "pack",
                file().toString(),
                "--helm=" + Inputs.program("helm"),
                "--key=" + Inputs.application("acme.key"),
                "--output=" + output));
        command.addAll(List.of(options));
        ExternalProgram.run(command);
        return output;
    }

    /** Downloads the site's receipt. */
    public Path receipt() throws IOException {
        Path receipt = directory.resolve(SHIP + ".receipt");
        try (InputStream in = site.running().get(0).rest().open("/site/receipt")) {
            Files.copy(in, receipt, StandardCopyOption.REPLACE_EXISTING);
        }
        return receipt;
    }

    /** Mounts the backup disk, which a power cut unmounts. An overlay has its own device number. */
    public void mountDisk() throws IOException {
        site.on(
                site.agents().get(0),
                "mkdir -p %1$s %2$s; cd %2$s; mkdir -p lower upper work; ".formatted(DISK, directory.resolve("disk"))
                        + "mount -t overlay -o lowerdir=lower,upperdir=upper,workdir=work usb " + DISK);
    }

    /** Mounts the backup disk, and returns a value for each variable. The backups' private key is discarded. */
    public Map<String, String> prepareVariables() throws IOException {
        Agent first = site.agents().get(0);
        mountDisk();
        return new TreeMap<>(Map.of(
                "ship", SHIP,
                "virtualIp", site.virtualIp(),
                "backupHost", first.name(),
                "backupDisk", DISK,
                "backupKey",
                        first.rest()
                                .post("/backups/keys", Map.of())
                                .path("publicKey")
                                .asString()));
    }

    /** Requests the front page of an application by its name, and trusts only the site's CA. */
    public String overHttps(String application) throws IOException {
        Path authority = Files.writeString(file().resolveSibling("ca.crt"), run("ingress:certificate", "--ca"));
        String host = application + "." + SHIP + ".internal";
        return ExternalProgram.run(
                "curl",
                "-fsS",
                "--noproxy",
                "*",
                "--cacert",
                authority.toString(),
                "--resolve",
                host + ":443:" + site.virtualIp(),
                "https://" + host + "/");
    }

    /** Returns the command that uploads and applies a package. The tests' Kubernetes bundle is not signed. */
    public static String[] applyCommand(Path file, Map<String, String> variables) {
        List<String> command = new ArrayList<>(List.of("site:apply", file.toString(), "-y", "--accept=unsigned"));
        variables.forEach((name, value) -> command.addAll(List.of("--set", name + "=" + value)));
        return command.toArray(String[]::new);
    }

    /** Runs a command on the first running host, and returns its standard output. Fails unless it succeeds. */
    public String run(String... command) throws IOException {
        Agent agent = site.running().get(0);
        Stream<String> client = Stream.of(
                agent.home().resolve("bin/bowline").toString(),
                "--base",
                agent.base().toString());
        return ExternalProgram.capture(Stream.concat(client, Stream.of(command)).toList());
    }
}
