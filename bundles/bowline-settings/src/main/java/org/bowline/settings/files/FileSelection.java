package org.bowline.settings.files;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.settings.form.FieldValidators;
import org.bowline.settings.form.FormValues;

/** The files that the setting selects, based on a snapshot of the catalog and the store. */
final class FileSelection {
    private static final Pattern TOKEN = Pattern.compile("\\*\\*|\\*|[^*]+");

    private final FormValues values;
    private final Set<Digest> held;
    private final Set<Digest> inCatalog;
    private final String prefix;
    private final List<Pattern> patterns;
    private final NavigableMap<String, CatalogItem> byPath = new TreeMap<>();

    FileSelection(FormValues values, List<CatalogItem> items, Set<Digest> held) {
        this.values = values;
        this.held = held;
        inCatalog = items.stream().map(CatalogItem::digest).collect(Collectors.toSet());
        prefix = values.one("folder").replaceFirst("/?$", "/");
        patterns = values.all("names").stream().map(FileSelection::pattern).toList();
        BinaryOperator<CatalogItem> newer = BinaryOperator.maxBy(Comparator.comparingInt(CatalogItem::revision));
        items.stream()
                .flatMap(item -> item.splitByName().stream())
                .filter(item -> isSelected(prefix + item.name()))
                .forEach(item -> byPath.merge(prefix + item.name(), item, newer));
    }

    private static Pattern pattern(String glob) {
        return Pattern.compile(TOKEN.matcher(glob.endsWith("/") ? glob + "**" : glob)
                .results()
                .map(token -> switch (token.group()) {
                    case "**" -> ".*";
                    case "*" -> "[^/]*";
                    default -> Pattern.quote(token.group());
                })
                .collect(Collectors.joining()));
    }

    /**
     * Returns whether a path is selected. Paths that escape the directory are rejected, even if they appear in the
     * catalog.
     */
    boolean isSelected(String path) {
        return path.startsWith(prefix)
                && FieldValidators.isAbsolutePath(path)
                && !path.endsWith("/")
                && patterns.stream()
                        .anyMatch(pattern ->
                                pattern.matcher(path.substring(prefix.length())).matches());
    }

    /** Returns the latest revision of each selected item, keyed by file path. */
    Map<String, CatalogItem> byPath() {
        return byPath;
    }

    String owner() {
        return values.one("owner");
    }

    String mode() {
        return values.one("mode");
    }

    boolean isHeld(CatalogItem item) {
        return held.contains(item.digest());
    }

    /** Returns the name of a selected item that has not been synced yet. */
    Optional<String> firstMissing() {
        return byPath.values().stream()
                .filter(item -> !isHeld(item))
                .map(CatalogItem::name)
                .findFirst();
    }

    /**
     * Returns whether to keep a file. Content that is stored but not in the catalog is kept, because the catalog is
     * incomplete for a short time after an unlink.
     */
    boolean keeps(WrittenFile file) {
        return byPath.containsKey(file.path())
                || (isSelected(file.path()) && held.contains(file.digest()) && !inCatalog.contains(file.digest()));
    }

    /** Returns whether an empty directory must be kept, because a container may have mounted it. */
    boolean keepsFolder(String path) {
        String inside = path + "/";
        String next = byPath.ceilingKey(inside);
        return (!patterns.isEmpty() && inside.equals(prefix)) || (next != null && next.startsWith(inside));
    }

    /** Returns whether a file has the desired content, owner and mode. */
    boolean isCurrent(WrittenFile file, CatalogItem item) {
        return file.digest().equals(item.digest())
                && file.owner().equals(owner())
                && file.mode().equals(mode());
    }
}
