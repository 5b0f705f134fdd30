package org.bowline.applications.helm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.values.Values;
import org.bowline.base.application.Manifests;
import org.bowline.base.yaml.YamlException;

/**
 * A summary of the objects in a rendered chart.
 *
 * @param secrets the credentials in its Secrets, which the chart may have generated itself
 */
public record Rendered(List<Resource> resources, Set<String> secrets) {
    public static final Rendered NONE = new Rendered(List.of(), Set.of());

    private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet", "DaemonSet");
    private static final String SIZE = "/spec/resources/requests/storage";
    private static final int MAX_RESOURCES = 5000;

    /**
     * One object.
     *
     * @param namespace the object's namespace, or that of the release if it specifies none
     * @param hook whether the object is a Helm hook
     * @param template a hash of the pod template, including its images
     * @param images the images, as the chart writes them
     * @param claims the size of each claim that the object creates, by {@code namespace/name}. The claims of a
     *     StatefulSet end in {@code -#}, which stands for the pod's ordinal
     */
    public record Resource(
            String kind,
            String namespace,
            String name,
            boolean hook,
            int template,
            List<String> images,
            Map<String, String> claims) {
        public boolean isWorkload() {
            return WORKLOADS.contains(kind) && !hook;
        }

        /** Returns {@code Kind namespace/name}, which is unique in a cluster. */
        public String key() {
            return kind + " " + namespace + "/" + name;
        }
    }

    /** @throws YamlException if the text is malformed or too large */
    public static Rendered parse(Reader yaml, String namespace, MemoryBudget budget) throws IOException {
        List<Resource> resources = new ArrayList<>();
        Set<String> secrets = new HashSet<>();
        Manifests.forEachObject(yaml, budget, object -> {
            if (resources.size() == MAX_RESOURCES) {
                throw new YamlException(0, "more than " + MAX_RESOURCES + " objects");
            }
            resources.add(resource(object, namespace));
            if (object.path("kind").asText().equals("Secret")) {
                addSecrets(object.path("stringData"), UnaryOperator.identity(), secrets);
                addSecrets(object.path("data"), Rendered::decode, secrets);
            }
        });
        return new Rendered(List.copyOf(resources), Set.copyOf(secrets));
    }

    private static Resource resource(JsonNode object, String defaultNamespace) {
        String kind = object.path("kind").asText();
        String name = object.at("/metadata/name").asText();
        String own = object.at("/metadata/namespace").asText("");
        String namespace = own.isEmpty() ? defaultNamespace : own;
        Map<String, String> claims = new HashMap<>();
        if (kind.equals("PersistentVolumeClaim")) {
            claims.put(namespace + "/" + name, object.at(SIZE).asText());
        }
        object.at("/spec/volumeClaimTemplates")
                .forEach(claim -> claims.put(
                        "%s/%s-%s-#"
                                .formatted(namespace, claim.at("/metadata/name").asText(), name),
                        claim.at(SIZE).asText()));
        return new Resource(
                kind,
                namespace,
                name,
                object.at("/metadata/annotations").has("helm.sh/hook"),
                object.at("/spec/template").hashCode(),
                Manifests.images(object),
                claims);
    }

    private static void addSecrets(JsonNode data, UnaryOperator<String> decode, Set<String> secrets) {
        data.forEachEntry((key, value) -> {
            if (Values.isSecretName(key)) {
                secrets.add(decode.apply(value.asText()));
            }
        });
    }

    private static String decode(String base64) {
        String digits = base64.replaceAll("[^A-Za-z0-9+/]", "");
        return digits.length() % 4 == 1
                ? base64
                : new String(Base64.getDecoder().decode(digits), StandardCharsets.UTF_8);
    }

    /** Returns the images of all objects, including hooks. */
    public List<String> images() {
        return resources.stream()
                .flatMap(one -> one.images().stream())
                .distinct()
                .toList();
    }

    /** Returns the {@linkplain Resource#claims claims} of all objects. */
    public Map<String, String> claims() {
        Map<String, String> claims = new TreeMap<>();
        resources.forEach(one -> claims.putAll(one.claims()));
        return claims;
    }

    /** Returns the entry of the {@linkplain Resource#claims claims} that matches a claim's {@code namespace/name}. */
    public static Optional<String> match(Set<String> claims, String claim) {
        return Stream.of(claim, claim.replaceFirst("-\\d+$", "-#"))
                .filter(claims::contains)
                .findFirst();
    }
}
