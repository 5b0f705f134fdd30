package org.bowline.shell.cluster;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.api.cluster.ClusterParameter;
import org.bowline.spi.shell.UsageException;

/** Parses and describes cluster parameters on the command line. */
final class Parameters {
    private Parameters() {}

    /** Parses words of the form {@code name=value}. The value may be empty. */
    static Map<String, String> parse(List<String> words, List<ClusterParameter> available) throws UsageException {
        Map<String, String> values = new TreeMap<>();
        for (String word : words) {
            int equals = word.indexOf('=');
            if (equals < 1) {
                throw new UsageException(word + " is not of the form name=value. " + describe(available));
            }
            if (values.put(word.substring(0, equals), word.substring(equals + 1)) != null) {
                throw new UsageException("The parameter " + word.substring(0, equals) + " is listed twice.");
            }
        }
        return values;
    }

    /** Lists the names of the parameters in a sentence. */
    static String describe(List<ClusterParameter> available) {
        return available.isEmpty()
                ? "There are no parameters to set."
                : available.stream()
                        .map(one -> one.name() + (one.flag() ? " (true or false)" : ""))
                        .collect(Collectors.joining(", ", "Available parameters: ", "."));
    }
}
