package org.bowline.applications.origin;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bowline.applications.helm.ChartSecret;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.values.Values;
import tools.jackson.databind.node.ObjectNode;

/**
 * The confidential part of an origin.
 *
 * @param secrets JSON pointers to the secret values
 * @param credentials the passwords in the revision's Secrets, which the chart's templates may have generated
 * @param claims see {@link Rendered.Resource#claims}
 */
record KeptValues(
        ObjectNode values,
        Set<String> secrets,
        Set<String> credentials,
        Set<String> claims,
        List<ChartSecret> chartSecrets) {
    static KeptValues of(Revision revision) {
        Values values = revision.values();
        return new KeptValues(
                values.unmasked(),
                values.secrets().keySet(),
                revision.rendered().secrets(),
                revision.rendered().claims().keySet(),
                revision.rendered().chartSecrets());
    }

    /** Returns the Secrets that the next revision also has, but without a password that no value provided. */
    List<ChartSecret> regeneratedBy(Rendered next) {
        Set<String> known = new HashSet<>(toValues().secrets().values());
        known.addAll(next.secrets());
        List<String> names = next.chartSecrets().stream().map(ChartSecret::name).toList();
        return chartSecrets.stream()
                .filter(secret -> names.contains(secret.name()) && !known.containsAll(secret.passwords()))
                .toList();
    }

    boolean hasClaim(String claim) {
        return Rendered.match(claims, claim).isPresent();
    }

    Values toValues() {
        return new Values(values, secrets);
    }

    @Override
    public String toString() {
        return "KeptValues[confidential]";
    }
}
