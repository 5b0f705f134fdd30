package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentUser;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.Test;

/** Content that a module declares as needed cannot be removed. */
class NeededContentTest extends ContentSiteFixture {
    private record Module(Map<Digest, String> users, List<Precondition> unchanged) implements ContentUser {
        @Override
        public Needs needs() {
            return new Needs(users, unchanged);
        }
    }

    /** Uploads an archive that contains a fixed database image and the given version of an application. */
    private CatalogItem archive(String file, String databaseName, int version) throws IOException {
        TestImages archive = new TestImages();
        archive.list(databaseName, archive.image("amd64", TestImages.layer(100, 0)));
        archive.list("app:" + version, archive.image("amd64", TestImages.layer(100, version)));
        return a.upload(file, archive.tar());
    }

    private void needDatabase(CatalogItem archive) {
        a.need(archive.images().stream()
                .filter(image -> image.names().contains("docker.io/library/db:1"))
                .findFirst()
                .orElseThrow()
                .digest());
    }

    private void assertRefused(Refusal refusal, ThrowingCallable removal, String... details) {
        List<CatalogItem> before = a.catalog.items();
        assertThatThrownBy(removal).isInstanceOfSatisfying(RefusedException.class, e -> {
            assertThat(e.refusal()).isEqualTo(refusal);
            List.of(details).forEach(detail -> assertThat(e.detail()).contains(detail));
        });
        assertThat(a.catalog.items()).isEqualTo(before);
    }

    @Test
    void needsApplyWhileTheirModuleIsBeingReplaced() throws Exception {
        CatalogItem item = a.upload("provider", Site.random(100, 1));
        Module old = new Module(Map.of(item.digest(), "cluster edge"), List.of());
        a.users.addUser(old);
        assertRefused(Refusal.CONTENT_IN_USE, () -> a.retire(item), "provider", "cluster edge");

        a.users.removeUser(old);
        assertRefused(Refusal.CONTENT_IN_USE, () -> a.retire(item));

        a.users.addUser(new Module(Map.of(), List.of()));
        a.retire(item);
        assertThat(a.catalog.items()).isEmpty();
    }

    @Test
    void aRemovalFailsIfTheNeedsAreOutOfDate() throws Exception {
        CatalogItem item = a.upload("provider", Site.random(100, 1));
        Slice<String> state = a.group.slice("module", String.class);
        a.users.addUser(new Module(Map.of(), List.of(state.absent("current"))));
        a.group.commit(Commit.of(Site.ADMIN, state.put("current", "changed on another leader")));

        assertRefused(Refusal.STALE_REVISION, () -> a.retire(item));
    }

    @Test
    void theLastArchiveThatProvidesANeededImageIsKept() throws Exception {
        CatalogItem first = archive("one.tar", "db:1", 1);
        CatalogItem second = archive("two.tar", "db:1", 2);
        archive("renamed.tar", "other:1", 3);
        needDatabase(first);

        a.retire(first);

        assertRefused(Refusal.CONTENT_IN_USE, () -> a.retire(second), "library/db:1", "two.tar", "cluster edge");
    }

    @Test
    void archivesOfOneFolderDoNotSubstituteForEachOther() throws Exception {
        needDatabase(archive("images/one.tar", "db:1", 1));
        archive("images/two.tar", "db:1", 2);

        assertRefused(Refusal.CONTENT_IN_USE, () -> a.catalog.removeFolder("images", Site.ADMIN));
    }
}
