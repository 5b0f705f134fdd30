package org.bowline.content.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bowline.api.content.Digest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentReferencesTest {
    private static final Digest A = new Digest(Digest.PREFIX + "a".repeat(64));
    private static final Digest B = new Digest(Digest.PREFIX + "b".repeat(64));

    @TempDir
    Path base;

    private final List<Integer> forced = new ArrayList<>(); // the number of paths in each flush

    private ContentReferences<String> open() throws IOException {
        StoreLayout layout = new StoreLayout(base);
        layout.prepare();
        return new ContentReferences<>(layout, layout.refs(), String.class, paths -> forced.add(paths.size()));
    }

    @Test
    void theLastChangeOfEachDigestSurvivesARestart() throws IOException {
        ContentReferences<String> references = open();

        references.putAll(Map.of(A, "one", B, "two"));
        references.put(A, "three");
        references.remove(B);

        assertThat(open().all()).isEqualTo(Map.of(A, "three"));
    }

    @Test
    void aBatchFlushesItsFilesOnceAndTheDirectoryOnce() throws IOException {
        open().putAll(Map.of(A, "one", B, "two"));

        assertThat(forced).containsExactly(2, 1);
    }

    @Test
    void aFileEmptiedByAPowerFailureDoesNotAffectTheOthers() throws IOException {
        open().putAll(Map.of(A, "one", B, "two"));

        Files.write(new StoreLayout(base).refs().resolve(B.hex()), new byte[0]);

        assertThat(open().all()).isEqualTo(Map.of(A, "one"));
    }

    @Test
    void aReferenceWithoutAnItemIsIgnored() throws IOException {
        StoreLayout layout = new StoreLayout(base);
        layout.prepare();
        Files.writeString(layout.refs().resolve(A.hex()), "{}");
        Files.writeString(layout.refs().resolve(B.hex()), "{\"group\": \"\", \"item\": {}}");

        var references = new ContentReferences<>(layout, layout.refs(), ContentReference.class, _ -> {});

        assertThat(references.all()).isEmpty();
    }
}
