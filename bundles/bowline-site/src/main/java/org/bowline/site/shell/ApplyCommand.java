package org.bowline.site.shell;

import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.DisplayName;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Reason;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Uploads;
import org.bowline.api.plan.Plan;
import org.bowline.base.archive.SplitPackage;
import org.bowline.base.yaml.YamlException;
import org.bowline.base.yaml.YamlParser;
import org.bowline.base.yaml.YamlSection;
import org.bowline.site.file.SiteRefusals;
import org.bowline.site.file.Variable;
import org.bowline.site.operation.SiteOperations;
import org.bowline.site.plan.SitePackage;
import org.bowline.site.plan.SitePackages;
import org.bowline.site.plan.SitePlanner;
import org.bowline.site.targets.Targets;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.OperationCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.ServiceWait;
import org.bowline.spi.shell.UsageException;
import org.jspecify.annotations.Nullable;

/** {@code site:apply} */
@Service
@RequiresRole(Role.DEPLOYER)
@Command(scope = "site", name = "apply", description = "Uploads a site package, shows its plan, and carries it out.")
@Examples({
    "site:apply /media/usb/ferry-1.site.tar",
    "site:apply ferry:1 --set virtualIp=192.0.2.100 -f @secrets.yaml -y"
})
public final class ApplyCommand extends OperationCommand {
    private static final Duration SYNC_TIMEOUT = Duration.ofHours(1);
    private static final int MAX_ATTEMPTS = 3; // for one question
    private static final String RESUME_SECONDS = "86400"; // the longest wait that op:status accepts

    @Option(
            name = "--set",
            multiValued = true,
            description = "Sets a variable that is not secret, as NAME=VALUE. The site remembers it.",
            valueToShowInHelp = "")
    List<String> assignments = List.of();

    @Option(
            name = "-f",
            aliases = "--values",
            description =
                    "A YAML file with the values of variables, including secrets, as @FILE, or - for standard input.")
    @Nullable
    String valuesFile;

    @Option(
            name = "--secret",
            multiValued = true,
            description = "Prompts for a secret variable even though it has a value.",
            valueToShowInHelp = "")
    List<String> prompted = List.of();

    @Argument(
            name = "package",
            multiValued = true,
            description = "A file to upload, any of its parts, or an uploaded package as NAME:VERSION or by its id.")
    List<String> words;

    @Override
    protected int run(CommandOutput out) throws Exception {
        SitePackage source =
                service(SitePackages.class).find(uploadIfFile(out, required(withoutFurtherParts(words), "package")));
        Map<String, String> entered = enter(out, source);
        return confirmAndRun(
                out, plan(out, source, entered), "Apply " + source.manifest().title() + "?", approval -> {
                    String id = service(SiteOperations.class)
                            .apply(source, entered, role(), approval, out.actor())
                            .id();
                    out.resumeWith("op:status", id, "--wait", RESUME_SECONDS); // a step can restart this agent
                    return follow(out, id, SiteRefusals.FAILED)
                            + " To take the outcome home, run: bowline site:export --receipt >FILE";
                });
    }

    /** One part stands for all parts of a split package, but a shell's wildcard names each of them. */
    private static List<String> withoutFurtherParts(List<String> words) {
        if (words == null || words.isEmpty()) {
            return List.of();
        }
        boolean onePackage = SplitPackage.ofPart(words.getFirst())
                .filter(split -> split.parts().containsAll(words))
                .isPresent();
        return onePackage ? List.of(words.getFirst()) : words;
    }

    /** Returns the id of the uploaded file, or the argument itself if it names a package. */
    private String uploadIfFile(CommandOutput out, String word) throws IOException, UsageException {
        if (word.matches("[a-z0-9-]+:\\w+")) {
            return word;
        }
        OptionalLong sent = sentByClient(word);
        Optional<SplitPackage> split = SplitPackage.ofPart(word);
        CatalogItem item;
        if (split.isPresent()) {
            item = uploadParts(out, split.get(), sent.isPresent());
        } else {
            try (InputStream in = open(word)) {
                item = upload(out, word, sent.isPresent() ? sent.getAsLong() : Files.size(file(word)), in);
            }
        }
        if (service(SitePackages.class).list().stream()
                .noneMatch(row -> row.id().equals(item.digest()))) {
            throw new UsageException(item.name() + " was added to the content, but is not a site package."
                    + " Create one with: bowline pack site.yaml");
        }
        out.progress("Added %s to the content, where it stays even if you do not apply it", item.name());
        if (sent.isPresent()) { // the file has taken the place of the terminal
            out.progress("To answer questions about this package, run: bowline site:apply %s", item.digest());
        }
        return item.digest().value();
    }

    private CatalogItem uploadParts(CommandOutput out, SplitPackage split, boolean onClient)
            throws IOException, UsageException {
        if (onClient) { // the client can send only one file
            String whole = split.whole().replaceFirst("^@", "");
            throw new UsageException(
                    ("The agent cannot read the parts. Run: cat %s.part* | bowline content:add --name %s,"
                                    + " and then give site:apply the package's NAME:VERSION.")
                            .formatted(whole, Path.of(whole).getFileName()));
        }
        long size = 0;
        List<InputStream> parts = new ArrayList<>();
        try {
            for (String part : split.parts()) {
                if (!Files.isReadable(file(part))) {
                    throw new UsageException(
                            "The agent cannot read " + file(part) + ". Put all parts in the same directory.");
                }
                parts.add(open(part));
                size += Files.size(file(part));
            }
            return upload(out, split.whole(), size, new SequenceInputStream(Collections.enumeration(parts)));
        } finally {
            for (InputStream part : parts) {
                part.close();
            }
        }
    }

    private CatalogItem upload(CommandOutput out, String path, long size, InputStream in) throws IOException {
        String name = path.replaceFirst("^@", "").replaceFirst(".*/", "");
        out.progress("Uploading %s, %s", name, CommandOutput.size(size));
        return service(Uploads.class)
                .upload(new Uploads.FileMetadata(name, OptionalLong.of(size), Optional.empty()), 0, in, out.actor())
                .item();
    }

    private Map<String, String> enter(CommandOutput out, SitePackage source) throws IOException, UsageException {
        if ("-".equals(valuesFile) && !prompted.isEmpty() && !out.isInteractive()) {
            throw new UsageException(
                    "--secret and --values cannot both read piped input. Add the secret to the values.");
        }
        Map<String, String> entered = new LinkedHashMap<>();
        for (String name : prompted) { // before the file, which the client may send in place of the terminal
            entered.put(name, out.promptSecret(name + ": "));
        }
        entered.putAll(readValues());
        entered.putAll(assigned(assignments, source.template().variables()));
        if (!out.isInteractive()) {
            return entered;
        }
        for (SitePlanner.Field field : service(SitePlanner.class).form(source)) {
            if (field.required() && !entered.containsKey(field.name())) {
                entered.put(field.name(), ask(out, source, field));
            }
        }
        return entered;
    }

    /** Asks again after a typing error, so that the other answers are not lost. The plan refuses the last attempt. */
    private String ask(CommandOutput out, SitePackage source, SitePlanner.Field field) throws IOException {
        String question = field.description().isEmpty()
                ? field.name() + ": "
                : DisplayName.sanitise(field.description(), 500) + " (" + field.name() + "): ";
        for (int attempt = 1; ; attempt++) {
            String answer = field.type() == Variable.Type.SECRET ? out.promptSecret(question) : out.prompt(question);
            Optional<String> problem = service(SitePlanner.class).problem(source, field.name(), answer);
            if (problem.isEmpty() || attempt == MAX_ATTEMPTS) {
                return answer;
            }
            out.warn(problem.get());
        }
    }

    static Map<String, String> assigned(List<String> assignments, List<Variable> variables) throws UsageException {
        Map<String, String> values = new LinkedHashMap<>();
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            if (parts.length < 2) {
                throw new UsageException("--set needs NAME=VALUE.");
            }
            if (variables.stream()
                    .anyMatch(variable -> variable.isSecret() && variable.name().equals(parts[0]))) {
                throw new UsageException(
                        parts[0] + " is secret, and other users can see command lines. Use --secret or --values.");
            }
            values.put(parts[0], parts[1]);
        }
        return values;
    }

    private Map<String, String> readValues() throws IOException, UsageException {
        Map<String, String> values = new LinkedHashMap<>();
        if (valuesFile == null) {
            return values;
        }
        try (MemoryBudget budget = MemoryBudget.open("The file with the variables");
                InputStream in = valuesFile.equals("-") ? System.in : open(valuesFile)) {
            byte[] bytes = in.readNBytes(ApiJson.MAX_BODY + 1);
            if (bytes.length > ApiJson.MAX_BODY) {
                throw new UsageException("The file with the variables is larger than 64 KiB.");
            }
            Optional<YamlSection> file =
                    YamlParser.parse(bytes, budget).map(root -> new YamlSection("variables", root));
            file.ifPresent(section -> section.keys()
                    .forEach(name -> values.put(name, section.text(name).orElse(""))));
        } catch (YamlException e) {
            throw new UsageException("The file with the variables is invalid: " + e.getMessage());
        }
        return values;
    }

    /** Waits while the package's files are being copied, because each host checks them for the plan. */
    private Plan plan(CommandOutput out, SitePackage source, Map<String, String> entered) throws Exception {
        SitePackages packages = service(SitePackages.class);
        Targets targets = service(Targets.class);
        new ServiceWait<>(services(), Catalog.class, Catalog::watch)
                .until(
                        catalog -> {
                            Optional<Reason> copying = packages.unavailableParts(source.manifest(), targets.hosts())
                                    .filter(Targets::isTemporary);
                            copying.ifPresent(reason -> out.progressOf(this, "Copying the files to the other hosts"));
                            return copying.isEmpty();
                        },
                        SYNC_TIMEOUT);
        return service(SiteOperations.class).plan(source, entered, role(), out.actor());
    }
}
