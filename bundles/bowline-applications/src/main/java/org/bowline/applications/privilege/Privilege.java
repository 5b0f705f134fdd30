package org.bowline.applications.privilege;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.hash.Sha256;

/**
 * Something that a chart's object may do beyond running baseline pods in its own namespace.
 *
 * @param id the same for equal privileges, whichever objects have them
 * @param what a sentence without a full stop, which may quote secret values
 */
public record Privilege(String id, String what, ObjectKey object, Type type) {
    private static final int ID_LENGTH = 32; // hex digits

    /** What a privilege means for the Pod Security level and for later revisions. */
    public enum Type {
        /** The object's namespace must allow privileged pods. */
        ABOVE_BASELINE,
        /** The API server could not check the object this time. */
        UNCHECKED,
        /** Helm may read the object differently, so it can never be checked. */
        AMBIGUOUS,
        OTHER;

        /** Returns whether the object may have any privilege. A consent then does not carry over to a revision. */
        public boolean isUnknown() {
            return this == UNCHECKED || this == AMBIGUOUS;
        }
    }

    static Privilege of(String what, ObjectKey object, Type type) {
        String id = Sha256.hex(what.getBytes(StandardCharsets.UTF_8)).substring(0, ID_LENGTH);
        return new Privilege(id, what, object, type);
    }

    /** Returns whether a namespace must allow privileged pods for any of the privileges. */
    public static boolean exceedBaseline(List<Privilege> privileges, String namespace) {
        return privileges.stream()
                .anyMatch(one -> one.type() == Type.ABOVE_BASELINE
                        && one.object().namespace().equals(namespace));
    }

    /** Returns whether the level baseline is known to be enough for a namespace. */
    public static boolean fitBaseline(List<Privilege> privileges, String namespace) {
        return !exceedBaseline(privileges, namespace)
                && privileges.stream().noneMatch(one -> one.type().isUnknown());
    }
}
