package org.bowline.applications.origin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.values.Values;

/**
 * The confidential part of an origin.
 *
 * @param secrets JSON pointers to the secret values
 * @param credentials the passwords in the revision's Secrets, which the chart's templates may have generated
 * @param claims see {@link Rendered.Resource#claims}
 */
record KeptValues(ObjectNode values, Set<String> secrets, Set<String> credentials, Set<String> claims) {
    static KeptValues of(Revision revision) {
        Values values = revision.values();
        return new KeptValues(
                values.unmasked(),
                values.secrets().keySet(),
                revision.rendered().secrets(),
                revision.rendered().claims().keySet());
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
