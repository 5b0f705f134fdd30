package org.bowline.api.baseline;

import aQute.bnd.differ.Baseline;
import aQute.bnd.differ.DiffPluginImpl;
import aQute.bnd.header.Attrs;
import aQute.bnd.header.Parameters;
import aQute.bnd.osgi.Constants;
import aQute.bnd.osgi.Instructions;
import aQute.bnd.osgi.Processor;
import aQute.bnd.service.diff.Tree;
import aQute.bnd.service.diff.Type;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Uses bnd to find the version increments that API changes require. */
final class Steps {
    private static final String SOURCES = "bundles/bowline-api/src/main/java/";

    private Steps() {}

    /** Returns a message and a suggested fix for each version that is too low, or an empty list if there are none. */
    static List<String> missing(List<String> before, List<String> after) throws IOException {
        Tree older = Listing.read(before);
        Tree newer = Listing.read(after);
        List<String> missing = new ArrayList<>();
        try (Processor bnd = new Processor()) {
            Baseline baseline = new Baseline(bnd, new DiffPluginImpl());
            baseline.baseline(newer, exports(newer), older, exports(older), new Instructions());
            baseline.getPackageInfos().stream()
                    .filter(each -> each.mismatch || each.suggestedVersion == null)
                    .map(Steps::describe)
                    .forEach(missing::add);
            Baseline.BundleInfo bundle = baseline.getBundleInfo();
            if (bundle.mismatch) {
                missing.add("The agent version is still %s, but its API changes require at least %s."
                        .formatted(bundle.newerVersion, bundle.suggestedVersion));
            }
            return missing;
        } catch (Exception e) { // bnd declares throws Exception
            throw new IOException("bnd cannot compare the api with its baseline", e);
        }
    }

    private static String describe(Baseline.Info info) {
        if (info.suggestedVersion == null) {
            return "%s is no longer exported. Restore it, because no version can signal its removal."
                    .formatted(info.packageName);
        }
        return """
        %s is still %s, but must be at least %s because of
        %sRestore the removed members, or raise @Version in %s/package-info.java.""".formatted(
                        info.packageName,
                        info.newerVersion,
                        info.suggestedVersion,
                        info.reason.indent(2),
                        SOURCES + info.packageName.replace('.', '/'));
    }

    /** Returns the package versions in the format that bnd reads from a manifest. */
    private static Parameters exports(Tree bundle) {
        Parameters exports = new Parameters();
        for (Tree part : bundle.get("<api>").getChildren()) {
            Stream.of(part.getChildren())
                    .filter(each -> each.getType() == Type.VERSION)
                    .forEach(each -> exports.put(part.getName(), version(each.getName())));
        }
        return exports;
    }

    private static Attrs version(String version) {
        Attrs attributes = new Attrs();
        attributes.put(Constants.VERSION_ATTRIBUTE, version);
        return attributes;
    }
}
