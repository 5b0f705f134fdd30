package org.bowline.pairing.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.identity.DeploymentMode;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.pairing.LinkPreview.Check;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/** The rules for linking two hosts. Each host checks the rules against the facts that both hosts report. */
public final class LinkRules {
    private static final int MAX_TEXT_LENGTH = 512; // characters

    private static final int MAX_ENDPOINTS = 32;

    private LinkRules() {}

    /** Checks every rule for a leader and a joining host, and returns the results in order. */
    public static List<Check> checks(HostFacts leader, HostFacts joining) {
        List<Check> checks = new ArrayList<>();
        checks.add(check(
                "Same deployment mode",
                both(label(leader.deploymentMode()), label(joining.deploymentMode())),
                leader.deploymentMode() == joining.deploymentMode(),
                Refusal.DEPLOYMENT_MODE_DIFFERS));
        if (leader.deploymentMode() == DeploymentMode.AGENT) {
            String leaderOs = leader.osId() + " " + leader.osVersionId();
            String joiningOs = joining.osId() + " " + joining.osVersionId();
            checks.add(check(
                    "Same operating system",
                    both(leaderOs, joiningOs),
                    leaderOs.equals(joiningOs),
                    Refusal.OS_DIFFERS));
        }
        checks.add(check(
                "Multi-node enabled",
                both(onOff(leader.multiNode()), onOff(joining.multiNode())),
                leader.multiNode() && joining.multiNode(),
                Refusal.MULTI_NODE_DISABLED));
        checks.add(check(
                "Installation mode airgap",
                both(leader.installationMode(), joining.installationMode()),
                leader.airgap() && joining.airgap(),
                Refusal.NOT_AIRGAP));
        checks.add(check(
                "Compatible agent versions",
                both(leader.version(), joining.version()),
                major(leader.version()).equals(major(joining.version())),
                Refusal.VERSION_INCOMPATIBLE));
        checks.add(check(
                "No cluster workload",
                joining.workload().isEmpty()
                        ? "none on " + joining.name()
                        : joining.workload() + " on " + joining.name(),
                joining.workload().isEmpty(),
                Refusal.HAS_WORKLOAD));
        return checks;
    }

    /** Returns the reason why a host's configuration prevents it from linking as a leader or a follower, if any. */
    static Optional<Reason> checkConfiguration(HostFacts facts) {
        if (!facts.multiNode()) {
            return Optional.of(
                    new Reason(Refusal.MULTI_NODE_DISABLED, "stylus.enableMultiNode is off on " + facts.name()));
        }
        if (!facts.airgap()) {
            return Optional.of(new Reason(
                    Refusal.NOT_AIRGAP,
                    "stylus.installationMode is \"" + facts.installationMode() + "\" on " + facts.name()));
        }
        return Optional.empty();
    }

    /** Whether all facts required by the rules are present and printable. Facts from another host are untrusted. */
    public static boolean isValid(@Nullable HostFacts facts) {
        return facts != null
                && facts.deploymentMode() != null
                && isPrintable(facts.version())
                && isPrintable(facts.osId())
                && isPrintable(facts.osVersionId())
                && isPrintable(facts.installationMode())
                && isPrintable(facts.workload());
    }

    private static boolean isPrintable(@Nullable String text) {
        return text != null
                && text.length() <= MAX_TEXT_LENGTH
                && text.codePoints().noneMatch(LinkRules::isUnreadable);
    }

    private static boolean isUnreadable(int character) {
        return Character.isISOControl(character) || Character.getType(character) == Character.SURROGATE; // unpaired
    }

    public static Check check(String title, String detail, boolean passed, Refusal refusal) {
        return new Check(title, detail, passed ? Optional.empty() : Optional.of(new Reason(refusal, detail)));
    }

    private static String both(String leader, String joining) {
        return leader.equals(joining) ? leader : "leader " + leader + ", joining host " + joining;
    }

    private static String label(DeploymentMode mode) {
        return mode.name().toLowerCase(Locale.ROOT);
    }

    private static String onOff(boolean on) {
        return on ? "on" : "off";
    }

    private static String major(String version) {
        return version.replaceFirst("\\..*", "");
    }

    /**
     * Truncates the host's endpoint list so that its facts fit in a presence value. The same limit applies to the facts
     * that a host sends when it links.
     */
    public static HostFacts limitEndpoints(HostFacts facts) {
        List<Endpoint> all = facts.endpoints();
        HostFacts fits = facts.withEndpoints(all.subList(0, Math.min(MAX_ENDPOINTS, all.size())));
        for (int count = fits.endpoints().size() - 1;
                count >= 0 && Json.bytes(fits).length > Presence.MAX_VALUE;
                count--) {
            fits = fits.withEndpoints(all.subList(0, count));
        }
        return fits;
    }
}
