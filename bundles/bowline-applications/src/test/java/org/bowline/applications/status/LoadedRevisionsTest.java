package org.bowline.applications.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.stored;

import java.util.List;
import java.util.Map;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.helm.Revision;
import org.junit.jupiter.api.Test;

class LoadedRevisionsTest {
    @Test
    void anUnreadableRevisionIsReadAgainOnlyWhenARetryIsDue() {
        LoadedRevisions before = new LoadedRevisions(Map.of(), Map.of("uid-1", "Corrupt", "deleted", "Corrupt"));
        List<List<Stored>> installed = List.of(List.of(stored(2, "pending-upgrade"), stored(1, "deployed")));

        LoadedRevisions changed = before.update(installed, stored -> Revision.NONE, false);
        assertThat(changed.revisions()).containsOnlyKeys("uid-2");
        assertThat(changed.errors()).isEqualTo(Map.of("uid-1", "Corrupt"));

        LoadedRevisions retried = changed.update(installed, stored -> Revision.NONE, true);
        assertThat(retried.revisions()).containsOnlyKeys("uid-1", "uid-2");
    }
}
