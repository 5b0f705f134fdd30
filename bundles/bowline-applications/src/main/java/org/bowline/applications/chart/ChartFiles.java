package org.bowline.applications.chart;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.base.application.ChartPaths;
import org.bowline.base.archive.BoundedGzipInputStream;
import org.bowline.base.archive.TarReader;

/**
 * A chart archive, and the two files in it that describe the values.
 *
 * @param archive the gzip-compressed tar archive; do not modify it
 * @param values the text of {@code values.yaml}; empty if there is none
 * @param schema the text of {@code values.schema.json}; empty if there is none
 */
public record ChartFiles(byte[] archive, String values, String schema) {
    private static final int MAX_FILE = 2 << 20; // bytes
    private static final long MAX_UNPACKED = 100L << 20; // bytes; Helm's limit

    /** Bytes of heap per byte of text: the string, and two copies of it in a JSON response if all of it is escaped. */
    private static final int TEXT_COST = 14;

    /** @throws RefusedException {@code application-chart-invalid}, or if the budget is exhausted */
    public static ChartFiles read(byte[] archive, MemoryBudget budget) throws IOException {
        Map<String, String> files = new HashMap<>();
        try (InputStream in = new BoundedGzipInputStream(new ByteArrayInputStream(archive))) {
            TarReader tar = new TarReader(in, problem -> new IOException("the archive " + problem));
            for (var next = tar.nextEntry(); next.isPresent(); next = tar.nextEntry()) {
                TarReader.Entry entry = next.get();
                String name = ChartPaths.inChart(entry.path());
                boolean wanted = entry.type() != TarReader.Type.DIRECTORY
                        && (name.equals("values.yaml") || name.equals("values.schema.json"));
                if (entry.offset() + entry.size() > MAX_UNPACKED || (wanted && entry.size() > MAX_FILE)) {
                    throw new IOException("it is too large when unpacked");
                }
                if (wanted) {
                    budget.charge(TEXT_COST * entry.size());
                    String text = new String(budget.read(tar.content(), MAX_FILE), StandardCharsets.UTF_8);
                    String earlier = files.put(name, text);
                    if (earlier != null && !earlier.equals(text)) { // Helm may choose the other one
                        throw new IOException("it has two different files named " + name);
                    }
                }
            }
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            throw new RefusedException(
                    ApplicationRefusals.CHART_INVALID, "The chart cannot be read: " + e.getMessage(), e);
        }
        return new ChartFiles(
                archive, files.getOrDefault("values.yaml", ""), files.getOrDefault("values.schema.json", ""));
    }
}
