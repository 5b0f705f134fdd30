package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentPage;
import org.junit.jupiter.api.Test;

/** Tests which content becomes the newest revision of a name. */
class RevisionsTest extends ContentSiteFixture {
    private static final byte[] A = {'A'};
    private static final byte[] B = {'B', 'B'};

    /** Formats each catalog item as {@code name@revision=A} or {@code name@revision=B}. */
    private static List<String> listed(Site.Node host) {
        return ContentPage.of(host.catalog, any -> true, 0, 100).items().stream()
                .map(item -> item.name() + "@" + item.revision() + "=" + (item.size() == A.length ? "A" : "B"))
                .toList();
    }

    @Test
    void uploadingAnOlderRevisionAgainMakesItTheNewest() throws IOException {
        b.follow(a);
        a.upload("x", A);
        a.upload("y", A);
        a.upload("x", B);

        CatalogItem again = a.upload("x", A);

        assertThat(again.revision()).isEqualTo(3);
        assertThat(listed(a)).containsExactly("x@2=B", "x@3=A", "y@1=A");
        await().until(() -> listed(b).equals(listed(a)) && b.holds(again));
    }

    @Test
    void aJoiningHostThatHoldsAnOlderRevisionDoesNotPromoteIt() throws IOException {
        a.upload("x", A);
        a.upload("x", B);
        b.upload("x", B);
        b.upload("x", A);

        b.follow(a);

        assertThat(listed(a)).containsExactly("x@1=A", "x@2=B");
    }

    @Test
    void aJoiningHostKeepsTheRevisionOrderOfItemsWithSeveralNames() throws IOException {
        b.upload("x", A);
        b.upload("x", B);
        b.upload("y", B);
        b.upload("y", A);

        b.follow(a);

        assertThat(listed(a)).containsExactly("x@1=A", "x@2=B", "y@1=B", "y@2=A");
    }

    @Test
    void aJoiningHostAddsANewNameForContentThatTheLeaderHas() throws IOException {
        a.upload("x", A);
        b.upload("x", A);
        b.upload("y", A);

        b.follow(a);

        assertThat(listed(a)).containsExactly("x@1=A", "y@1=A");
    }
}
