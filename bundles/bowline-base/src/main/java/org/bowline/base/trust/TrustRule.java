package org.bowline.base.trust;

import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Settings;
import org.bowline.base.trust.Verification.Status;

/**
 * The one rule for everything that runs. Only {@link #read} does I/O.
 *
 * <ul>
 *   <li>Code that does not match its signature is refused.
 *   <li>Code that no trusted signature covers needs consent. It is refused if it is a release, or if the site requires
 *       signatures.
 *   <li>Code that replaces another signer's code needs consent. So does new code that only claims the same signer.
 * </ul>
 *
 * @param requireSignature whether the site forbids unsigned code
 */
public record TrustRule(Publishers publishers, boolean requireSignature) {
    /** The id of the shared setting. */
    public static final String SETTING = "bowline.publishers";

    /** The consent to code that no trusted signature covers. */
    public static final String UNSIGNED = "unsigned";

    /** The consent to code that replaces another signer's. */
    public static final String SIGNER_CHANGE = "signer-change";

    public static final RefusalType SIGNATURE_REQUIRED = RefusalType.of(
            "signature-required",
            409,
            "This site runs only code that a trusted publisher has signed",
            "Get a signed file from its publisher, or sign it with 'bowline sign' and install your public key.");
    public static final RefusalType SIGNATURE_INVALID = RefusalType.of(
            "signature-invalid",
            409,
            "The file does not match its signature",
            "Remove the file, and get a new copy from its publisher.");
    public static final RefusalType AMBIGUOUS = RefusalType.of(
            "version-ambiguous",
            409,
            "Several different uploads have this name",
            "Specify one by its digest, or remove the others from the content.");

    /**
     * The code that a plan would run.
     *
     * @param title its name and version
     * @param uploader empty if the code is not in the content
     * @param uncovered the images that it runs from outside its file, each as {@code NAME@DIGEST}
     * @param replaces the {@linkplain Verification#keys keys} of each version that it replaces
     * @param vouchedFor whether the lack of a signature needs no further consent, because the site has run exactly this
     *     code before, or because its uploader creates a cluster from it. This never applies to an untrusted signer,
     *     whose key may have been revoked
     */
    public record Code(
            String title,
            Verification signature,
            Optional<Actor> uploader,
            List<String> uncovered,
            List<List<String>> replaces,
            boolean vouchedFor) {}

    /**
     * Reads this host's keys and the site's setting. The setting comes from the group's state, because Configuration
     * Admin may briefly supply the defaults, which would accept unsigned code.
     */
    public static TrustRule read(Path etc, Settings settings, CodeKind kind) throws RefusedException {
        Map<String, List<String>> values = settings.effective(SETTING);
        return new TrustRule(
                Publishers.read(etc.resolve("publishers"), kind, values.getOrDefault("keys", List.of())),
                values.getOrDefault("requireSignature", List.of()).contains("true"));
    }

    /** Returns the part of a plan that names the signer and the uploader, with its consents or its refusal. */
    public Plan assess(Code code) {
        Verification signature = code.signature();
        Plan.Builder plan = Plan.titled(code.title());
        boolean explainedBelow = signature.status() == Status.UNTRUSTED && publishers.kind() != CodeKind.RELEASE;
        describe(plan, explainedBelow ? "Not trusted" : signature.text(), code.uploader());
        Optional<Reason> refusal = refusal(code.title(), signature);
        if (refusal.isPresent()) {
            return plan.refuse(refusal.get()).build();
        }
        if (signature.status() != Status.TRUSTED) {
            addUnsigned(plan, code, unverified(code.title(), signature));
        }
        if (!code.uncovered().isEmpty()) {
            String others = String.join(", ", code.uncovered());
            addUnsigned(
                    plan,
                    code,
                    signature.status() == Status.TRUSTED
                            ? "The signature of " + code.title() + " does not cover " + others
                            : code.title() + " also runs " + others + " from the site's content");
        }
        addSignerChanges(plan, code);
        return plan.build();
    }

    /** Names only the signer and the uploader in the plan's current section, for code that the site has accepted. */
    public static void describe(Plan.Builder plan, Verification signature, Optional<Actor> uploader) {
        describe(plan, signature.text(), uploader);
    }

    private static void describe(Plan.Builder plan, String signature, Optional<Actor> uploader) {
        plan.change("Signature", signature);
        plan.change("Uploaded by", uploader.map(Actor::name).orElse("unknown"));
    }

    private void addSignerChanges(Plan.Builder plan, Code code) {
        List<String> claimed = code.signature().keys();
        List<String> accepted = code.vouchedFor() ? claimed : publishers.verifiable(claimed);
        for (List<String> previous : new LinkedHashSet<>(code.replaces())) {
            if (!previous.isEmpty() && Collections.disjoint(previous, accepted)) {
                String signers = publishers.names(previous);
                String risk = Collections.disjoint(previous, claimed)
                        ? " is not signed by " + signers + ", unlike the version that it replaces"
                        : " claims the signer of the version that it replaces, which cannot be verified without "
                                + signers;
                plan.consent(SIGNER_CHANGE, code.title() + risk);
            }
        }
    }

    private void addUnsigned(Plan.Builder plan, Code code, String risk) {
        if (requireSignature) {
            plan.refuse(new Reason(SIGNATURE_REQUIRED, risk));
        } else if (code.vouchedFor() && code.signature().status() != Status.UNTRUSTED) {
            plan.warning(risk);
        } else {
            plan.consent(UNSIGNED, risk);
        }
    }

    /** Returns why code with this signature must not run, whatever the user consents to. */
    public Optional<Reason> refusal(String title, Verification signature) {
        if (publishers.kind() == CodeKind.RELEASE) {
            return releaseRefusal(publishers, signature);
        }
        if (signature.status() == Status.INVALID) {
            return Optional.of(new Reason(SIGNATURE_INVALID, title + ": " + signature.text()));
        }
        if (requireSignature && signature.status() != Status.TRUSTED) {
            return Optional.of(new Reason(SIGNATURE_REQUIRED, unverified(title, signature)));
        }
        return Optional.empty();
    }

    private static String unverified(String title, Verification signature) {
        return signature.status() == Status.UNSIGNED
                ? title + " is not signed, so its origin cannot be verified"
                : title + ": " + signature.explanation();
    }

    static Optional<Reason> releaseRefusal(Publishers publishers, Verification signature) {
        return switch (signature.status()) {
            case TRUSTED -> Optional.empty();
            case UNSIGNED -> Optional.of(new Reason(Refusal.RELEASE_UNSIGNED, "The release has no signature"));
            case INVALID -> Optional.of(new Reason(Refusal.RELEASE_TAMPERED, signature.text()));
            case UNTRUSTED ->
                Optional.of(
                        publishers.installed().isEmpty()
                                ? new Reason(Refusal.NO_PUBLISHER_KEY, "No *.pem file in etc/publishers contains a key")
                                : new Reason(Refusal.PUBLISHER_UNKNOWN, signature.text()));
        };
    }
}
