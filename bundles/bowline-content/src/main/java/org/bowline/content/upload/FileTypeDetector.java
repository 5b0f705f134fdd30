package org.bowline.content.upload;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.bowline.api.content.Kind;
import org.bowline.base.archive.TarHeader;
import org.bowline.content.image.ImageArchive;
import org.bowline.content.image.OuterCompression;

/** Tells by its first bytes what a file is; names can say anything. */
final class FileTypeDetector {
    /** As many bytes are looked at: Zstandard needs a whole block of up to 128 KiB. */
    static final int LENGTH = 160 << 10;

    private static final int PEEKED = 8 << 10; // bytes after decompression
    private static final Pattern CHART = Pattern.compile("[^/]+/Chart\\.yaml");
    private static final Pattern API_VERSION = Pattern.compile("(?m)^apiVersion: *[\"']?([\\w.-]+/)?v[0-9]");
    private static final Pattern OBJECT_KIND = Pattern.compile("(?m)^kind: *[\"']?[A-Z]");
    private static final byte[] RELEASE = ascii("bowline-release.json");
    private static final byte[] PROVIDER = ascii("provider.yaml");
    private static final byte[] USTAR = ascii("ustar\00000");
    private static final byte[] GNU = ascii("ustar  \0"); // what tar makes by itself
    private static final int NAME_END = 100;
    private static final int MAGIC_AT = 257;
    private static final int PREFIX_AT = 345;
    private static final int PREFIX_END = 500;

    private FileTypeDetector() {}

    static Kind kind(byte[] begin) {
        Kind own = ownKind(begin);
        if (own != Kind.FILE) {
            return own;
        }
        byte[] plain = OuterCompression.peek(begin, PEEKED);
        boolean tar = plain.length >= TarHeader.BLOCK && starts(plain, MAGIC_AT, ascii("ustar"));
        if (tar && ImageArchive.beginsWith(plain)) {
            return Kind.IMAGE;
        }
        if (OuterCompression.isCompressed(begin)) { // helm package puts Chart.yaml first
            return tar && CHART.matcher(new TarHeader(plain).name()).matches() ? Kind.CHART : Kind.FILE;
        }
        return isKubernetesYaml(new String(begin, StandardCharsets.ISO_8859_1)) ? Kind.MANIFEST : Kind.FILE;
    }

    /** Whether it has to be decompressed, so that its layers can be served from where they lie. */
    static boolean isCompressedImages(Kind kind, byte[] begin) {
        return kind == Kind.IMAGE && OuterCompression.isCompressed(begin);
    }

    private static boolean isKubernetesYaml(String text) {
        return text.indexOf(0) < 0
                && text.contains("apiVersion:")
                && API_VERSION.matcher(text).find()
                && OBJECT_KIND.matcher(text).find();
    }

    /** An archive is a release of the agent, or a provider, if its first member is the manifest of one. */
    private static Kind ownKind(byte[] begin) {
        if (begin.length < TarHeader.BLOCK || !zeros(begin, PREFIX_AT, PREFIX_END)) {
            return Kind.FILE;
        }
        boolean ustar = starts(begin, MAGIC_AT, USTAR);
        if (ustar && isCalled(begin, RELEASE)) {
            return Kind.AGENT;
        }
        return (ustar || starts(begin, MAGIC_AT, GNU)) && isCalled(begin, PROVIDER) ? Kind.PROVIDER : Kind.FILE;
    }

    private static boolean isCalled(byte[] begin, byte[] name) {
        return starts(begin, 0, name) && zeros(begin, name.length, NAME_END);
    }

    private static boolean starts(byte[] bytes, int at, byte[] wanted) {
        return bytes.length >= at + wanted.length
                && Arrays.equals(bytes, at, at + wanted.length, wanted, 0, wanted.length);
    }

    private static boolean zeros(byte[] bytes, int from, int to) {
        return Arrays.equals(bytes, from, to, new byte[to - from], 0, to - from);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
