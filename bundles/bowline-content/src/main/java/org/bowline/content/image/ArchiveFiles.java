package org.bowline.content.image;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.base.archive.TarIndex;
import org.bowline.content.chunk.Digests;

/** The files in one archive of images. One thread; calls wait for the disk. */
final class ArchiveFiles {

    private static final int MAX_JSON = 4 << 20; // bytes; the limit of the OCI Distribution Specification
    private static final int MAX_TOKENS = 200_000; // of JSON; 4 MiB of empty objects would take all of the heap
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS).build())
            .build());

    private final String name;
    private final ImageArchive.Source source;
    private final Map<String, TarIndex.File> files;
    private final Map<TarIndex.File, Digest> hashed = new HashMap<>();

    /** @param name of the archive, for refusals */
    ArchiveFiles(String name, long size, ImageArchive.Source source) throws IOException {
        this.name = name;
        this.source = source;
        try (InputStream in = new LimitedInput(source.open(0), size)) {
            files = new TarIndex(in, this::invalid).all();
        }
    }

    static RefusedException invalid(String name, String wrong) {
        return new RefusedException(Refusal.IMAGE_INVALID, name + " " + wrong);
    }

    /** @param wrong goes on a sentence that begins with the archive's name */
    RefusedException invalid(String wrong) {
        return invalid(name, wrong);
    }

    Optional<TarIndex.File> find(String path) {
        return Optional.ofNullable(files.get(TarIndex.plain(path)));
    }

    TarIndex.File require(String path) throws RefusedException {
        return find(path).orElseThrow(() -> invalid("lacks " + DisplayName.shown(path, Image.MAX_NAME)));
    }

    /** The caller closes it. */
    InputStream open(TarIndex.File file) throws IOException {
        return new LimitedInput(source.open(file.offset()), file.size());
    }

    JsonNode json(TarIndex.File file) throws IOException {
        if (file.size() > MAX_JSON) {
            throw invalid("has a manifest of more than 4 MiB: " + shown(file));
        }
        try (InputStream in = open(file)) {
            return JSON.readTree(in);
        } catch (JsonProcessingException e) {
            throw invalid("has invalid or too much JSON in " + shown(file));
        }
    }

    /** Reads each file once, however many images have it. */
    Digest hash(TarIndex.File file) throws IOException {
        Digest digest = hashed.get(file);
        if (digest == null) {
            try (InputStream in = open(file)) {
                digest = Digests.digest(in);
            }
            hashed.put(file, digest);
        }
        return digest;
    }

    /** The digest in a field of a manifest. */
    Digest digest(JsonNode field) throws RefusedException {
        try {
            return new Digest(field.asText());
        } catch (IllegalArgumentException e) {
            throw invalid("has a digest that is no SHA-256: " + DisplayName.shown(field.asText(), Image.MAX_NAME));
        }
    }

    static String shown(TarIndex.File file) {
        return DisplayName.shown(file.path(), Image.MAX_NAME);
    }
}
