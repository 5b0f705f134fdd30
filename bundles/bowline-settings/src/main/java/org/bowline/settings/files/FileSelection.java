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

/** Which files the setting asks for, with one state of the catalog and the store. */
final class FileSelection {
    private static final Pattern TOKEN = Pattern.compile("\\*\\*|\\*|[^*]+");

    private final FormValues values;
    private final Set<Digest> held;
    private final Set<Digest> listed;
    private final String prefix;
    private final List<Pattern> patterns;
    private final NavigableMap<String, CatalogItem> byPath = new TreeMap<>();

    FileSelection(FormValues values, List<CatalogItem> items, Set<Digest> held) {
        this.values = values;
        this.held = held;
        listed = items.stream().map(CatalogItem::digest).collect(Collectors.toSet());
        prefix = values.one("folder").replaceFirst("/?$", "/");
        patterns = values.all("names").stream().map(FileSelection::pattern).toList();
        BinaryOperator<CatalogItem> newer = BinaryOperator.maxBy(Comparator.comparing(CatalogItem::revision));
        items.stream()
                .flatMap(item -> item.named().stream())
                .filter(item -> isChosen(prefix + item.name()))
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

    /** No name may lead out of the folder, whatever a leader has listed. */
    boolean isChosen(String path) {
        return path.startsWith(prefix)
                && FieldValidators.isAbsolutePath(path)
                && !path.endsWith("/")
                && patterns.stream()
                        .anyMatch(pattern ->
                                pattern.matcher(path.substring(prefix.length())).matches());
    }

    /** The newest revision of each chosen name, by the path of its file. */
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

    /** A name that is chosen, and whose content has not arrived. */
    Optional<String> awaited() {
        return byPath.values().stream()
                .filter(item -> !isHeld(item))
                .map(CatalogItem::name)
                .findFirst();
    }

    /** Whether a file stays. Content that is held but not listed counts: so it is for a moment after an unlink. */
    boolean keeps(WrittenFile file) {
        return byPath.containsKey(file.path())
                || isChosen(file.path()) && held.contains(file.digest()) && !listed.contains(file.digest());
    }

    /** Whether a folder stays although it is empty: a container may have mounted it. */
    boolean keepsFolder(String path) {
        String inside = path + "/";
        String next = byPath.ceilingKey(inside);
        return !patterns.isEmpty() && inside.equals(prefix) || next != null && next.startsWith(inside);
    }

    /** Whether a file has the bytes, the owner and the mode that are asked for. */
    boolean isCurrent(WrittenFile file, CatalogItem item) {
        return file.digest().equals(item.digest())
                && file.owner().equals(owner())
                && file.mode().equals(mode());
    }
}
