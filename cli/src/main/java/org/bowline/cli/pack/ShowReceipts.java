package org.bowline.cli.pack;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.applications.api.Deployments;
import org.bowline.cli.CliException;
import org.bowline.site.file.ApplyAttempt;
import org.bowline.site.file.Receipt;
import org.bowline.site.file.ReceiptFile;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.SiteStatus;

/** {@code bowline show RECEIPT...}: prints the details of one receipt, or one table for several. */
public final class ShowReceipts {
    private static final int MAX_TEXT = 1000; // characters
    private static final List<String> COLUMNS = List.of(
            "SITE", "DATE", "PACKAGE", "RESULT", "HEALTH", "HOSTS", "BOWLINE", "KUBERNETES", "BACKUP", "APPLICATIONS");

    private ShowReceipts() {}

    /** Reads and verifies a receipt. */
    static ReceiptFile read(Path file) throws IOException {
        String fix = "Download the receipt again on the page Site packages, or with bowline site:export --receipt";
        if (!ReceiptFile.isReceipt(file)) {
            throw CliException.preconditionFailed(file + " is not a receipt", fix);
        }
        try {
            return ReceiptFile.read(file);
        } catch (IllegalArgumentException e) {
            throw CliException.preconditionFailed(file + " " + safe(String.valueOf(e.getMessage())), fix);
        }
    }

    /** Prints the valid receipts, and then throws if any is invalid. */
    public static void show(List<Path> files, PrintStream out) throws IOException {
        if (files.size() == 1) {
            details(read(files.get(0)), out);
            return;
        }
        Map<Path, Receipt> receipts = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        for (Path file : files) {
            try {
                receipts.put(file, read(file).receipt());
            } catch (CliException e) {
                problems.add(e.getMessage());
            }
        }
        table(rows(receipts), out);
        if (!problems.isEmpty()) {
            throw CliException.preconditionFailed(String.join("\n", problems), "The table lacks these files");
        }
    }

    /** The sites of a fleet have the same name unless their site file makes it a variable. */
    private static List<List<String>> rows(Map<Path, Receipt> receipts) {
        List<String> names = receipts.values().stream().map(Receipt::site).toList();
        Stream<List<String>> rows = receipts.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparing(Receipt::site).thenComparing(Receipt::time)))
                .map(entry -> {
                    String site = entry.getValue().site();
                    boolean ambiguous = Collections.frequency(names, site) > 1;
                    return row(ambiguous ? site + " (" + entry.getKey() + ")" : site, entry.getValue());
                });
        return Stream.concat(Stream.of(COLUMNS), rows).toList();
    }

    private static List<String> row(String site, Receipt receipt) {
        Optional<ApplyAttempt> last = Optional.ofNullable(receipt.last());
        long healthy = receipt.hosts().stream()
                .filter(host -> "healthy".equals(host.health()))
                .count();
        String versions = receipt.hosts().stream()
                .map(Receipt.Host::version)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        Stream<String> cells = Stream.of(
                site,
                LocalDate.ofInstant(receipt.time(), ZoneOffset.UTC).toString(),
                last.map(ApplyAttempt::title).orElse(""),
                last.map(attempt -> label(attempt.result())).orElse(""),
                label(receipt.status().state()),
                healthy + "/" + receipt.hosts().size(),
                withOutdated(
                        versions,
                        receipt.hosts().stream()
                                .filter(Receipt.Host::lacksRelease)
                                .count()),
                withOutdated(receipt.kubernetes(), receipt.outdatedNodes().size()),
                backup(receipt),
                receipt.applications().stream().map(ShowReceipts::application).collect(Collectors.joining(", ")));
        return cells.map(cell -> cell.isEmpty() ? "-" : safe(cell)).toList();
    }

    private static String withOutdated(String version, long hosts) {
        return hosts == 0 ? version : version + " (" + hosts + " outdated)";
    }

    private static String host(Receipt.Host host) {
        return Stream.of(
                        host.name() + ": " + host.health(),
                        "Bowline " + host.version(),
                        host.role(),
                        host.lacksRelease() ? "lacks a release" : "",
                        host.olderKubernetes().isEmpty() ? "" : "still runs " + host.olderKubernetes())
                .filter(text -> text != null && !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String backup(Receipt receipt) {
        return receipt.status().areas().stream()
                .filter(area -> area.area() == AreaSummary.Area.BACKUPS)
                .map(area -> area.state() == AreaSummary.State.OK
                        ? area.figure()
                        : area.figure() + " (" + area.label() + ")")
                .findFirst()
                .orElse("");
    }

    private static String application(Deployments.Installed one) {
        return one.name() + " " + one.version() + ("healthy".equals(one.health()) ? "" : " (" + one.health() + ")");
    }

    private static void table(List<List<String>> rows, PrintStream out) {
        StringBuilder format = new StringBuilder();
        for (int column = 0; column < COLUMNS.size(); column++) {
            int index = column;
            int width =
                    rows.stream().mapToInt(row -> row.get(index).length()).max().orElseThrow();
            format.append("%-").append(width + 2).append('s');
        }
        rows.forEach(
                row -> out.println(format.toString().formatted(row.toArray()).stripTrailing()));
    }

    private static void details(ReceiptFile file, PrintStream out) {
        Receipt receipt = file.receipt();
        BiConsumer<String, String> line = (label, text) -> out.printf("%-12s%s%n", label, safe(text));
        line.accept("Site", receipt.site());
        line.accept("Written", receipt.time() + ", by the site's clock");
        ApplyAttempt last = receipt.last();
        ApplyAttempt completed = receipt.completed();
        if (last != null) {
            line.accept("Package", "%s: %s, started by %s".formatted(last.title(), label(last.result()), last.by()));
            last.failure().lines().forEach(text -> line.accept("Failure", text));
        }
        if (completed != null && !completed.equals(last)) {
            line.accept("Completed", completed.title());
        }
        receipt.variables().forEach((name, value) -> line.accept("Variable", name + "=" + value));
        receipt.hosts().forEach(one -> line.accept("Host", host(one)));
        receipt.modules().forEach((name, version) -> line.accept("Module", name + " " + version));
        line.accept("Kubernetes", receipt.kubernetes().isEmpty() ? "none" : receipt.kubernetes());
        receipt.applications()
                .forEach(one -> line.accept(
                        "Application",
                        "%s: %s, %s %s".formatted(one.name(), one.health(), one.chart(), one.version())));
        line.accept("Backup", backup(receipt));
        line.accept("Health", label(receipt.status().state()));
        for (SiteStatus.Incident incident : receipt.status().incidents()) {
            line.accept("Incident", (incident.title() + ". " + incident.detail()).strip());
        }
        line.accept("Signature", "valid, by the host " + file.signer());
    }

    private static String label(Enum<?> state) {
        return String.valueOf(state).toLowerCase(Locale.ROOT);
    }

    /** A receipt can come from anyone, so it must not control the terminal. */
    private static String safe(String text) {
        return DisplayName.sanitise(text, MAX_TEXT);
    }
}
