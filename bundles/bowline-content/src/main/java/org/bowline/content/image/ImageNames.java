package org.bowline.content.image;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.content.Image;
import tools.jackson.databind.JsonNode;

/** Derives image names from the annotations in an {@code index.json}, which each tool writes differently. */
final class ImageNames {

    static final String CONTAINERD = "io.containerd.image.name";
    static final String REFERENCE = "org.opencontainers.image.ref.name";
    static final String ZARF = "org.opencontainers.image.base.name";
    static final String HAULER_KIND = "kind";
    static final String HAULER_SUBJECT = "hauler.dev/subject-digest";

    private static final Pattern ATTACHMENT =
            Pattern.compile("dev\\.(?:hauler|cosignproject\\.cosign)/(sig|att|sbom|referrer)s(?:/.*)?");

    private final String defaultRepository;
    private final boolean zarf;
    private final Map<String, String> digests = new HashMap<>(); // image digests by name

    /**
     * @param descriptors all entries of the index
     * @param defaultRepository the repository for images that have only a tag
     * @param zarf whether this is a Zarf package; elsewhere {@link #ZARF} names the base image, not the image itself
     */
    ImageNames(JsonNode descriptors, String defaultRepository, boolean zarf) {
        this.defaultRepository = defaultRepository;
        this.zarf = zarf;
        for (JsonNode descriptor : descriptors) {
            if (!attachment(descriptor).matches()) {
                annotated(descriptor)
                        .ifPresent(name ->
                                digests.put(name, descriptor.path("digest").asString("")));
            }
        }
    }

    /**
     * Returns the full name of one index entry. Hauler lists a signature under the name of the image that it signs. The
     * signature must not take over that image's tag, so it is given the tag that cosign looks for.
     */
    Optional<String> of(JsonNode descriptor) {
        Matcher attachment = attachment(descriptor);
        if (!attachment.matches()) {
            return annotated(descriptor).map(name -> name.replaceFirst("@.*", ""));
        }
        return annotated(descriptor).map(name -> {
            String repository = Image.repository(name.replaceFirst("@.*", ""));
            String subject =
                    descriptor.path("annotations").path(HAULER_SUBJECT).asString(digests.getOrDefault(name, ""));
            return subject.isEmpty() || attachment.group(1).equals("referrer")
                    ? repository
                    : repository + ":" + subject.replace(':', '-') + "." + attachment.group(1);
        });
    }

    private static Matcher attachment(JsonNode descriptor) {
        return ATTACHMENT.matcher(
                descriptor.path("annotations").path(HAULER_KIND).asString(""));
    }

    /**
     * Returns the name in the annotations. containerd and Docker write the full name and the tag separately, whereas
     * podman writes one or the other as the reference.
     */
    private Optional<String> annotated(JsonNode descriptor) {
        JsonNode annotations = descriptor.path("annotations");
        String full = annotations
                .path(zarf && annotations.has(ZARF) ? ZARF : CONTAINERD)
                .asString("");
        String reference = annotations.path(REFERENCE).asString("");
        if (full.isEmpty() && !reference.contains("/") && !reference.contains(":")) {
            return reference.isEmpty() ? Optional.empty() : Optional.of(defaultRepository + ":" + reference);
        }
        String name = full.isEmpty() ? reference : full;
        boolean untagged = !name.contains("@") && Image.tag(name).isEmpty();
        return Optional.of(Image.fullName(untagged ? name + ":latest" : name));
    }
}
