package org.bowline.shell.content;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.FileCompleter;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.hash.Sha256;
import org.bowline.shell.command.Completers;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.UsageException;
import org.jspecify.annotations.Nullable;

/** {@code content:get}: copies content out of this host's store. The agent writes the files directly. */
@Service
@RequiresRole(Role.OPERATOR)
@Command(scope = "content", name = "get", description = "Downloads content to a file, a directory or standard output.")
@Examples("content:get images.tar > images.tar")
public final class ContentGetCommand extends BowlineCommand {
    /** The values that {@code -o} accepts in other commands, where it selects the output format. */
    private static final Set<String> FORMATS = Set.of("table", "json", "yaml", "csv");

    @Argument(
            name = "content",
            description = "The name or digest of a content item, or a folder name ending in a slash.",
            multiValued = true)
    @Completion(Completers.Content.class)
    List<String> words;

    @Option(name = "-o", aliases = "--output", description = "The file or directory to write on the agent's machine.")
    @Completion(FileCompleter.class)
    @Nullable
    String output;

    @Option(name = "-y", aliases = "--yes", description = "Overwrites existing files without asking.")
    boolean yes;

    @Override
    protected int run(CommandOutput out) throws Exception {
        String content = required(words, "content item");
        Catalog catalog = service(Catalog.class);
        if (output == null || output.equals("-")) {
            if (content.endsWith("/")) {
                throw new UsageException("To download a folder, specify the target directory with -o.");
            }
            return print(out, ContentLookup.find(catalog, content));
        }
        if (FORMATS.contains(output)) {
            throw new UsageException(
                    "For this command, -o is a file name, not a format. To write a file with that name, use -o ./"
                            + output + ".");
        }
        Path path = file(output);
        if (content.endsWith("/")) {
            return save(out, inFolder(catalog, content, path), path);
        }
        CatalogItem item = ContentLookup.find(catalog, content);
        boolean into = output.endsWith("/") || Files.isDirectory(path);
        Path file = into ? resolveWithin(path, item.name().substring(item.name().lastIndexOf('/') + 1)) : path;
        return save(out, Map.of(file, item), file);
    }

    private int print(CommandOutput out, CatalogItem item) throws IOException, UsageException {
        OutputStream bytes = out.binary();
        requireSynced(item);
        try {
            copy(out, item, bytes);
        } catch (IOException e) {
            out.warn("The output is not a valid copy of " + item.name() + ": " + e.getMessage());
            return REFUSED;
        } finally {
            bytes.flush();
        }
        return OK;
    }

    /** Maps each target file to the newest revision of its content item. */
    private static Map<Path, CatalogItem> inFolder(Catalog catalog, String folder, Path target)
            throws RefusedException {
        Map<Path, CatalogItem> files = new TreeMap<>();
        for (CatalogItem item : ContentLookup.folder(catalog, folder).stream()
                .sorted(Comparator.comparingInt(CatalogItem::revision))
                .toList()) {
            files.put(resolveWithin(target, item.name().substring(folder.length())), item);
        }
        return files;
    }

    /**
     * Resolves a name against the directory, and rejects names that escape it. Only a malicious leader would put such a
     * name in the catalog.
     */
    private static Path resolveWithin(Path folder, String name) throws RefusedException {
        Path file = folder.resolve(name).normalize();
        if (!file.startsWith(folder)) {
            throw new RefusedException(Refusal.CONTENT_NAME_INVALID, name + " is outside the target directory");
        }
        return file;
    }

    private int save(CommandOutput out, Map<Path, CatalogItem> files, Path target) throws IOException, UsageException {
        for (CatalogItem item : files.values()) {
            requireSynced(item);
        }
        List<Path> existing = files.keySet().stream()
                .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                .toList();
        confirmReplacement(out, existing);
        int written = 0;
        for (Map.Entry<Path, CatalogItem> file : files.entrySet()) {
            try {
                write(out, file.getValue(), file.getKey(), existing.contains(file.getKey()));
                written++;
            } catch (IOException e) {
                out.warn("Cannot write " + file.getKey() + ": " + reason(e));
                return written == 0 ? REFUSED : PARTIAL_FAILURE;
            }
        }
        String size = CommandOutput.size(
                files.values().stream().mapToLong(CatalogItem::size).sum());
        out.line("Wrote %s, %s.", files.containsKey(target) ? target : written + " files to " + target, size);
        return OK;
    }

    /** Describes the failure, because the message of a file system exception is often only the path. */
    private static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "the agent's user does not have write permission";
        }
        boolean bare = e instanceof FileSystemException file && file.getReason() == null;
        return bare ? "its directory cannot be created or accessed" : String.valueOf(e.getMessage());
    }

    /** Asks for confirmation before overwriting files. A device such as {@code /dev/null} must never be replaced. */
    private void confirmReplacement(CommandOutput out, List<Path> existing) throws IOException, UsageException {
        for (Path file : existing) {
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new UsageException(
                        file + " is a link, a directory or a device. Only regular files can be overwritten.");
            }
        }
        if (!existing.isEmpty()) {
            List<String> names = existing.stream().map(Path::toString).toList();
            out.confirm(yes, "Replace " + AreaSummary.names(names) + "?");
        }
    }

    private void requireSynced(CatalogItem item) throws RefusedException {
        if (service(ContentStore.class).size(item.digest()).isEmpty()) {
            throw new RefusedException(Refusal.CONTENT_NOT_HERE, item.name() + " is not fully synced to this host");
        }
    }

    private void write(CommandOutput out, CatalogItem item, Path file, boolean replace) throws IOException {
        Path folder = file.resolveSibling("");
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        Path temporary = Files.createTempFile(folder, ".bowline-", null);
        try {
            try (OutputStream bytes = Files.newOutputStream(temporary, LinkOption.NOFOLLOW_LINKS)) {
                copy(out, item, bytes);
            }
            AtomicFiles.force(temporary);
            if (!replace && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException("another process created the file during the download");
            }
            AtomicFiles.move(temporary, file);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private void copy(CommandOutput out, CatalogItem item, OutputStream to) throws IOException {
        InputStream stored = service(ContentStore.class).open(item.digest(), 0);
        try (InputStream in = new ProgressInput(stored, item.name(), item.size(), out)) {
            if (!Sha256.copy(in, Long.MAX_VALUE, to).equals(item.digest().hex())) {
                throw new IOException("the data on this host does not match the digest " + item.digest());
            }
        }
    }
}
