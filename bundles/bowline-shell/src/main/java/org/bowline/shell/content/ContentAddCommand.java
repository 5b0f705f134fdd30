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
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.DetailCommand;
import org.bowline.spi.shell.UsageException;
import org.jspecify.annotations.Nullable;

/**
 * {@code content:add}: uploads a file of this machine, or all files of a folder. The agent itself reads them, so no
 * byte goes through the shell. The client sends a file only if the agent cannot read it.
 */
@Service
@Command(
        scope = "content",
        name = "add",
        description = "Adds a file of this machine, or all files of a folder, to the group's content.")
public final class ContentAddCommand extends DetailCommand {
    @Argument(name = "file", description = "A file or a folder on the agent's machine.", multiValued = true)
    @Completion(FileCompleter.class)
    List<String> words;

    @Option(name = "--name", description = "What people call it; the name of the file or folder if left out.")
    @Nullable
    String name;

    @Option(name = "--digest", description = "What it must be: sha256: and 64 hex digits.")
    @Nullable
    String digest;

    @Option(name = "--dry-run", description = "Only says what would happen.")
    boolean dry;

    @Override
    protected int run(CommandOutput out) throws Exception {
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

    /** Each file becomes an item, named by the folder and its path in it. */
    private int addFolder(CommandOutput out, Path path) throws Exception {
        if (digest != null) {
            throw new UsageException("A folder has no digest: leave --digest out.");
        }
        String called = name == null ? Objects.toString(path.getFileName(), "") : name;
        FolderArchive folder = FolderArchive.of(path, called);
        int count = folder.members().size();
        String what = "%d %s, %s".formatted(count, count == 1 ? "file" : "files", CommandOutput.size(folder.size()));
        if (dry) {
            return dryRun(out, called, folder.size(), what + ", would be added below " + called + "/.");
        }
        Uploads.Unpacked unpacked;
        try (InputStream bytes = new ProgressInput(folder.open(), called, folder.size(), out)) {
            unpacked = service(Uploads.class).unpack(bytes, out.actor());
        }
        unpacked.items().forEach(item -> warnOfNote(out, item));
        warn(out, unpacked.added());
        List<ContentItem> items = unpacked.items().stream().map(ContentItem::of).toList();
        print(out, Map.of("items", items), () -> out.line("Added %s, below %s/.", what, called));
        return OK;
    }

    /** Only an upload tells whether it would be refused. */
    private int dryRun(CommandOutput out, String called, long size, String plan) throws IOException {
        Uploads uploads = service(Uploads.class);
        uploads.cancel(
                uploads.create(called, OptionalLong.of(size), out.actor()).id());
        warn(out, size);
        if (isForPeople()) {
            out.line(plan);
        }
        return OK;
    }

    private int addFile(CommandOutput out, Path path, long size, Callable<InputStream> open) throws Exception {
        String called = name == null ? path.getFileName().toString() : name;
        Uploads.Announced file = new Uploads.Announced(called, OptionalLong.of(size), expected());
        if (dry) {
            return dryRun(out, called, size, CommandOutput.size(size) + " would be added as " + called + ".");
        }
        Uploads uploads = service(Uploads.class);
        Uploads.Taken taken;
        try (InputStream bytes = new ProgressInput(open.call(), called, size, out)) {
            taken = uploads.take(file, 0, bytes, out.actor());
        }
        CatalogItem item = taken.item();
        if (!item.images().isEmpty() && item.size() != size) {
            out.warn(called + " has images, so it is kept decompressed, with another digest.");
        }
        warnOfNote(out, item);
        warn(out, taken.added());
        print(
                out,
                ContentItem.of(item),
                () -> out.line(
                        "Added %s, revision %d, %s, %s",
                        item.name(), item.revision(), CommandOutput.size(item.size()), item.digest()));
        return OK;
    }

    private Optional<Digest> expected() throws UsageException {
        try {
            return Optional.ofNullable(digest).map(Digest::new);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage() + ": use sha256: and 64 hex digits.");
        }
    }

    private static void warnOfNote(CommandOutput out, CatalogItem item) {
        if (!item.note().isEmpty()) {
            out.warn(item.note());
        }
    }

    private void warn(CommandOutput out, long bytes) throws RefusedException {
        for (Catalog.Shortage host : service(Catalog.class).shortages(bytes)) {
            out.warn("%s has no space for it: it needs %s, has %s. Free some there."
                    .formatted(host.name(), CommandOutput.size(host.needed()), CommandOutput.size(host.free())));
        }
    }
}
