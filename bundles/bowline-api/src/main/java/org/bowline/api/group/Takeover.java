package org.bowline.api.group;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.bowline.api.identity.HostId;

/**
 * A signed statement that a host has taken over a group whose leader was lost. The statement is sent to every member.
 * Each recipient accepts it only if the signer is in the recipient's latest member list.
 *
 * @param group the id of the new group, which starts with the signer's copy of the old group's state
 * @param generation the generation of the old group plus one
 * @param by the host that took over and is now the leader
 * @param ancestors the previous groups, oldest first; the last one is the group that was taken over
 * @param signature the DER-encoded SHA256withECDSA signature of {@link #message}, made with the key of {@code by}
 */
public record Takeover(String group, long generation, HostId by, List<Ancestor> ancestors, byte[] signature) {
    /**
     * A group that was taken over.
     *
     * @param revision the last revision that was carried over to its successor
     */
    public record Ancestor(String group, long generation, long revision) {
        public Ancestor {
            Objects.requireNonNull(group, "group");
        }
    }

    /** Ranks competing takeovers by generation, then by the inherited revision, then by group id. The highest wins. */
    public static final Comparator<Takeover> RANK = Comparator.comparingLong(Takeover::generation)
            .thenComparingLong(takeover -> takeover.parent().revision())
            .thenComparing(Takeover::group);

    public Takeover {
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(by, "by");
        Objects.requireNonNull(signature, "signature");
        ancestors = List.copyOf(ancestors);
        if (ancestors.isEmpty()) {
            throw new IllegalArgumentException("a takeover requires at least one ancestor group");
        }
    }

    /** Returns the group that was taken over. */
    @JsonIgnore
    public Ancestor parent() {
        return ancestors.get(ancestors.size() - 1);
    }

    /** Returns the bytes that are signed. Every line ends with a line feed. This format must never change. */
    @JsonIgnore
    public byte[] message() {
        StringBuilder text = new StringBuilder("bowline-takeover/1\n");
        text.append(group)
                .append('\n')
                .append(generation)
                .append('\n')
                .append(by)
                .append('\n');
        for (Ancestor ancestor : ancestors) {
            text.append(ancestor.group()).append(' ').append(ancestor.generation());
            text.append(' ').append(ancestor.revision()).append('\n');
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
