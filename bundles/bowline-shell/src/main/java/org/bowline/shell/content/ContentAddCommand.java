package org.bowline.shell.content;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.FileCompleter;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Uploads;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.archive.SplitPackage;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.DetailCommand;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.UsageException;
import org.jspecify.annotations.Nullable;

/**
 * {@code content:add}: uploads a file, or all files in a directory. The agent reads the files directly, so the data
 * does not pass through the shell. The client sends a file only if the agent cannot read it.
 */
@Service
@RequiresRole(Role.OPERATOR)
@Command(
        scope = "content",
        name = "add",
        description =
                "Uploads a file, such as a Kubernetes bundle, an application package or a release, or all files in a directory.")
@Examples({"content:add ./shop-1.0.0.tar", "content:add ./manuals --name docs"})
public final class ContentAddCommand extends DetailCommand {
    @Argument(
            name = "file",
            description =
                    "The file or directory to upload. To upload standard input, give only --name. With --host, a directory is not accepted.",
            multiValued = true)
    @Completion(FileCompleter.class)
    List<String> words;

    @Option(name = "--name", description = "The name in the catalog. Defaults to the name of the file or directory.")
    @Nullable
    String name;

    @Option(name = "--digest", description = "The expected digest, in the form sha256:<64 hex digits>.")
    @Nullable
    String digest;

    @Option(name = "--dry-run", description = "Shows what would be added, without adding it.")
    boolean dry;

    @Override
    protected int run(CommandOutput out) throws Exception {
        requireNoParts();
        if (words.isEmpty() && name != null) {
            return addStandardInput(out, name);
        }
        String word = required(words, "file");
        OptionalLong sent = sentByClient(word);
        if (sent.isPresent()) {
            return addFile(out, Path.of(word.replaceFirst("^@", "")), sent.getAsLong(), () -> open(word));
        }
        Path path = file(word);
        if (Files.isDirectory(path)) {
            return addFolder(out, path);
        }
        if (Files.isRegularFile(path) && Files.isReadable(path)) {
            return addFile(out, path, Files.size(path), () -> Files.newInputStream(path));
        }
        throw FolderArchive.unreadable(path);
    }

    /** Refuses the parts of a split package, because each of them would be useless by itself. */
    private void requireNoParts() throws UsageException {
        for (String word : words) {
            Optional<String> whole = SplitPackage.ofPart(word.replaceFirst("^@", ""))
                    .map(SplitPackage::whole)
                    .filter(path -> path.endsWith(".tar"));
            if (whole.isPresent()) {
                throw new UsageException("%s is part of a package. Run: cat %s.part* | bowline content:add --name %s"
                        .formatted(word, whole.get(), Path.of(whole.get()).getFileName()));
            }
        }
    }

    private int addStandardInput(CommandOutput out, String itemName) throws Exception {
        if (dry || out.isInteractive()) {
            throw new UsageException("To upload standard input, use a pipe, and omit --dry-run.");
        }
        Uploads.FileMetadata file = new Uploads.FileMetadata(itemName, OptionalLong.empty(), expected());
        return report(out, service(Uploads.class).upload(file, 0, System.in, out.actor()));
    }

    /** Adds each file as a content item, named after the folder and the file's relative path. */
    private int addFolder(CommandOutput out, Path path) throws Exception {
        if (digest != null) {
            throw new UsageException("--digest cannot be used with a directory.");
        }
        String itemName = name == null ? Objects.toString(path.getFileName(), "") : name;
        FolderArchive folder = FolderArchive.of(path, itemName);
        int count = folder.members().size();
        String summary =
                "%d %s (%s)".formatted(count, count == 1 ? "file" : "files", CommandOutput.size(folder.size()));
        if (dry) {
            return dryRun(out, itemName, folder.size(), summary + " would be added to the folder " + itemName + "/.");
        }
        Uploads.UnpackResult unpacked;
        try (InputStream bytes = new ProgressInput(folder.open(), itemName, folder.size(), out)) {
            unpacked = service(Uploads.class).unpack(bytes, out.actor());
        }
        unpacked.items().forEach(item -> warnOfNote(out, item));
        warnOfShortages(out, unpacked.added());
        List<ContentItem> items = unpacked.items().stream().map(ContentItem::of).toList();
        print(out, Map.of("items", items), () -> out.line("Added %s to the folder %s/.", summary, itemName));
        return OK;
    }

    /**
     * Creates an upload and cancels it immediately. This is the only way to find out whether the upload would be
     * refused.
     */
    private int dryRun(CommandOutput out, String itemName, long size, String plan) throws IOException {
        Uploads uploads = service(Uploads.class);
        uploads.cancel(
                uploads.create(itemName, OptionalLong.of(size), out.actor()).id());
        warnOfShortages(out, size);
        if (isHumanReadable()) {
            out.line(plan);
        }
        return OK;
    }

    private int addFile(CommandOutput out, Path path, long size, Callable<InputStream> open) throws Exception {
        String itemName = name == null ? path.getFileName().toString() : name;
        Uploads.FileMetadata file = new Uploads.FileMetadata(itemName, OptionalLong.of(size), expected());
        if (dry) {
            return dryRun(out, itemName, size, CommandOutput.size(size) + " would be added as " + itemName + ".");
        }
        Uploads uploads = service(Uploads.class);
        Uploads.UploadResult taken;
        try (InputStream bytes = new ProgressInput(open.call(), itemName, size, out)) {
            taken = uploads.upload(file, 0, bytes, out.actor());
        }
        CatalogItem item = taken.item();
        if (!item.images().isEmpty() && item.size() != size && application(item).isEmpty()) {
            out.warn(itemName + " contains images, so it is stored decompressed and has a different digest.");
        }
        return report(out, taken);
    }

    private int report(CommandOutput out, Uploads.UploadResult taken) throws IOException {
        CatalogItem item = taken.item();
        warnOfNote(out, item);
        warnOfShortages(out, taken.added());
        print(
                out,
                ContentItem.of(item),
                () -> out.line(
                        "Added %s, revision %d, %s, %s",
                        item.name(), item.revision(), CommandOutput.size(item.size()), item.digest()));
        if (isHumanReadable()) {
            nextStep(item).ifPresent(step -> out.progress("%s", step));
        }
        return OK;
    }

    /** Says what the item is and how to use it, unless it is an ordinary file. */
    static Optional<String> nextStep(CatalogItem item) {
        return switch (item.kind()) {
            case AGENT -> Optional.of("This is a release of Bowline. Find it with update:list, and run update:apply.");
            case KUBERNETES ->
                Optional.of("This is a Kubernetes bundle. Use it with cluster:create or cluster:upgrade.");
            case PROVIDER -> Optional.of("This is a provider. Use it with cluster:create or cluster:upgrade.");
            default ->
                application(item)
                        .map(chart -> "This is an application package. Run app:install " + chart + ", or app:upgrade.");
        };
    }

    /** Returns the item's Helm chart as {@code NAME:VERSION}, or the first one if it has several. */
    private static Optional<String> application(CatalogItem item) {
        return item.images().stream()
                .flatMap(image -> image.names().stream())
                .filter(name -> name.startsWith(ApplicationManifest.CHARTS))
                .map(name -> name.substring(ApplicationManifest.CHARTS.length()))
                .map(chart -> chart.replaceFirst(
                        "_(?=[^:]*$)", "+")) // a tag has an underscore in place of a version's plus sign
                .findFirst();
    }

    private Optional<Digest> expected() throws UsageException {
        try {
            return Optional.ofNullable(digest).map(Digest::new);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage() + ". Use the form sha256:<64 hex digits>.");
        }
    }

    private static void warnOfNote(CommandOutput out, CatalogItem item) {
        if (!item.note().isEmpty()) {
            out.warn(item.note());
        }
    }

    private void warnOfShortages(CommandOutput out, long bytes) throws RefusedException {
        for (Catalog.Shortage host : service(Catalog.class).shortages(bytes)) {
            out.warn("%s does not have enough disk space: %s needed, %s free. Free up space on that host."
                    .formatted(host.name(), CommandOutput.size(host.needed()), CommandOutput.size(host.free())));
        }
    }
}
