package org.bowline.content.upload;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bowline.api.content.Kind;
import org.bowline.base.archive.TarReader;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.content.image.HelmCharts;
import org.bowline.content.image.OuterCompression;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects the type of a file from its first bytes, never from its name. */
final class FileTypeDetector {
    /** The number of bytes to examine. Zstandard needs a whole block of up to 128 KiB. */
    static final int LENGTH = 160 << 10;

    /** The number of bytes to examine after decompression. */
    static final int PEEKED = 8 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(FileTypeDetector.class);
    private static final Pattern API_VERSION = Pattern.compile("(?m)^apiVersion: *[\"']?([\\w.-]+/)?v[0-9]");
    private static final Pattern OBJECT_KIND = Pattern.compile("(?m)^kind: *[\"']?[A-Z]");

    private FileTypeDetector() {}

    /**
     * Detects the kind of a file. Releases, providers and the output of {@code helm package} are recognised by their
     * first member. Any other tar archive is reported as {@link Kind#IMAGE}, because it may contain images or a
     * {@code Chart.yaml} anywhere; {@link ContentInspector} makes the final decision.
     */
    static Kind kind(byte[] head) {
        boolean compressed = OuterCompression.isCompressed(head);
        Optional<TarReader.Entry> first = firstMember(OuterCompression.peek(head, PEEKED));
        if (first.isEmpty()) {
            return !compressed && isKubernetesYaml(new String(head, StandardCharsets.ISO_8859_1))
                    ? Kind.MANIFEST
                    : Kind.FILE;
        }
        if (compressed) {
            return HelmCharts.isChartYaml(first.get()) ? Kind.CHART : Kind.IMAGE;
        }
        return switch (first.get().path()) {
            case "bowline-release.json" -> Kind.AGENT;
            case "provider.yaml" -> Kind.PROVIDER;
            default -> Kind.IMAGE;
        };
    }

    /** Returns whether a tar archive, which may be compressed, begins like a Kubernetes bundle. */
    static boolean isKubernetesBundle(byte[] head) {
        return firstMember(OuterCompression.peek(head, PEEKED))
                .filter(member -> member.path().equals(KubernetesManifest.FILE))
                .isPresent();
    }

    private static Optional<TarReader.Entry> firstMember(byte[] head) {
        try {
            return new TarReader(new ByteArrayInputStream(head), IOException::new).nextEntry();
        } catch (IOException e) {
            LOG.trace("The file is not a tar archive", e);
            return Optional.empty();
        }
    }

    private static boolean isKubernetesYaml(String text) {
        return text.indexOf(0) < 0
                && text.contains("apiVersion:")
                && API_VERSION.matcher(text).find()
                && OBJECT_KIND.matcher(text).find();
    }
}
