package org.bowline.applications.privilege;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bowline.applications.helm.ObjectKey;
import org.bowline.base.hash.Sha256;

/**
 * Something that a chart's object may do beyond running baseline pods in its own namespace.
 *
 * @param id the same for equal privileges, whichever objects have them
 * @param what a sentence without a full stop, which may quote secret values
 * @param aboveBaseline whether the object's namespace must allow privileged pods
 */
public record Privilege(String id, String what, ObjectKey object, boolean aboveBaseline) {
    private static final int ID_LENGTH = 32; // hex digits

    static Privilege of(String what, ObjectKey object, boolean aboveBaseline) {
        String id = Sha256.hex(what.getBytes(StandardCharsets.UTF_8)).substring(0, ID_LENGTH);
        return new Privilege(id, what, object, aboveBaseline);
    }

    /** Returns whether a namespace must allow privileged pods for any of the privileges. */
    public static boolean exceedBaseline(List<Privilege> privileges, String namespace) {
        return privileges.stream()
                .anyMatch(one -> one.aboveBaseline() && one.object().namespace().equals(namespace));
    }
}
