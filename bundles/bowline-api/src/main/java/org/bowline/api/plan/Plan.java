package org.bowline.api.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Reason;

/**
 * What an action would do, shown before the user confirms it. Immutable; create one with {@link #titled}. A plan is
 * written for people: a module keeps its typed decisions to itself, and never parses these texts.
 *
 * @param title the action and its target, without a full stop, such as {@code Unlink edge-2}
 * @param changes the effects, in the order in which they are shown
 * @param stays descriptions of what remains unchanged
 * @param warnings risks that do not prevent the action
 * @param consents risks that the user must accept explicitly; see {@link Approval}
 * @param missing the unmet requirements; empty if the action is allowed
 * @param phrase the text that the user must type to confirm; empty if a click or "y" is enough
 * @param fingerprint 32 hex digits that identify what will be done; see {@link Builder} and {@link Approval}
 */
public record Plan(
        String title,
        List<Change> changes,
        List<String> stays,
        List<String> warnings,
        List<Consent> consents,
        List<Missing> missing,
        String phrase,
        String fingerprint) {
    public Plan {
        changes = List.copyOf(changes);
        stays = List.copyOf(stays);
        warnings = List.copyOf(warnings);
        consents = List.copyOf(consents);
        missing = List.copyOf(missing);
    }

    /**
     * One effect of the action.
     *
     * @param section the heading under which it is listed, such as {@code Volumes}; empty for the main list
     * @param subject the affected host, volume, field or other object; empty if {@code what} is complete without it
     * @param what what happens; must not contain anything that changes over time
     * @param note details that may change without making this a different plan, such as an age or a size; may be empty
     */
    public record Change(String section, String subject, String what, String note) {
        /** Creates a change in the main list, without a note. */
        public Change(String subject, String what) {
            this("", subject, what, "");
        }
    }

    /**
     * A risk that the user must accept explicitly.
     *
     * @param name the kind of risk, such as {@code unsigned}, by which a script accepts it; need not be unique in a
     *     plan
     * @param what a sentence that describes this case; must not contain anything that changes over time
     */
    public record Consent(String name, String what) {}

    /**
     * An unmet requirement.
     *
     * @param host the name of the affected host; empty if the requirement applies to the whole action
     * @param reason the problem and its fix
     */
    public record Missing(String host, Reason reason) {}

    /** Returns the first unmet requirement, or empty if the action is allowed. */
    @JsonProperty
    public Optional<Reason> refused() {
        return missing.stream().findFirst().map(Missing::reason);
    }

    /** Returns a copy that also has these warnings, without duplicates. The fingerprint stays the same. */
    public Plan withWarnings(List<String> added) {
        List<String> all =
                Stream.concat(warnings.stream(), added.stream()).distinct().toList();
        return new Plan(title, changes, stays, all, consents, missing, phrase, fingerprint);
    }

    /** Starts building a plan. */
    public static Builder titled(String title) {
        return new Builder(title);
    }

    /**
     * Builds a plan. Not thread-safe.
     *
     * <p>The fingerprint covers the title, the changes without their notes, the consents, and the values passed to
     * {@link #basedOn}, each in the order in which they were added. It covers nothing else.
     */
    public static final class Builder {
        private static final int FINGERPRINT_BYTES = 16;

        private final String title;
        private final List<Change> changes = new ArrayList<>();
        private final List<String> stays = new ArrayList<>();
        private final List<String> warnings = new ArrayList<>();
        private final List<Consent> consents = new ArrayList<>();
        private final List<Missing> missing = new ArrayList<>();
        private final List<String> basis = new ArrayList<>();
        private String section = "";
        private String phrase = "";

        private Builder(String title) {
            this.title = title;
        }

        /** Lists the following changes under a heading. A section without changes is not shown. */
        public Builder section(String heading) {
            section = heading;
            return this;
        }

        /** Adds a {@link Change} to the current section. */
        public Builder change(String subject, String what) {
            return change(subject, what, "");
        }

        /** Adds a {@link Change} with a note to the current section. */
        public Builder change(String subject, String what, String note) {
            changes.add(new Change(section, subject, what, note));
            return this;
        }

        /** Adds changes, which keep their own sections. */
        public Builder changes(List<Change> added) {
            changes.addAll(added);
            return this;
        }

        /** Describes something that remains unchanged. */
        public Builder stays(String text) {
            stays.add(text);
            return this;
        }

        /** Adds a warning. If it should invalidate an earlier confirmation, also pass its cause to {@link #basedOn}. */
        public Builder warning(String text) {
            warnings.add(text);
            return this;
        }

        /** Adds a {@link Consent}. */
        public Builder consent(String name, String what) {
            consents.add(new Consent(name, what));
            return this;
        }

        /** Refuses the action because of an unmet requirement on the named host. */
        public Builder missing(String host, Reason reason) {
            missing.add(new Missing(host, reason));
            return this;
        }

        /** Refuses the action as a whole. */
        public Builder refuse(Reason reason) {
            return missing("", reason);
        }

        /** Makes the Local UI and the shell ask the user to type this text. */
        public Builder phrase(String text) {
            phrase = text;
            return this;
        }

        /**
         * Adds ids, digests or revisions that determine what is done but are not shown.
         *
         * <p>Never pass a secret or its digest, because the fingerprint would let a reader test guesses. Pass the
         * revision of the state that holds the secret instead.
         */
        public Builder basedOn(String... values) {
            basis.addAll(List.of(values));
            return this;
        }

        /** Adds everything in another plan, such as another module's, except for its title and phrase. */
        public Builder include(Plan other) {
            changes.addAll(other.changes());
            stays.addAll(other.stays());
            warnings.addAll(other.warnings());
            consents.addAll(other.consents());
            missing.addAll(other.missing());
            return basedOn(other.fingerprint());
        }

        /** Returns the plan with its fingerprint. */
        public Plan build() {
            return new Plan(title, changes, stays, warnings, consents, missing, phrase, fingerprint());
        }

        private String fingerprint() {
            List<String> values = new ArrayList<>(List.of(title, String.valueOf(changes.size())));
            for (Change change : changes) {
                values.addAll(List.of(change.section(), change.subject(), change.what()));
            }
            values.add(String.valueOf(consents.size()));
            for (Consent consent : consents) {
                values.addAll(List.of(consent.name(), consent.what()));
            }
            values.addAll(basis);
            MessageDigest digest = sha256();
            for (String value : values) { // the length keeps adjacent values apart
                digest.update((value.length() + ":" + value).getBytes(StandardCharsets.UTF_8));
            }
            return HexFormat.of().formatHex(digest.digest(), 0, FINGERPRINT_BYTES);
        }

        private static MessageDigest sha256() {
            try {
                return MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JVM must support SHA-256", e);
            }
        }
    }
}
