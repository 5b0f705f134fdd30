package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.groups.Tuple;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Uploads.Upload;
import org.junit.jupiter.api.Test;

/** Tests that every action on content, whether by a user or another host, is audited exactly once. */
class ContentAuditTest extends ContentSiteFixture {
    private static final Digest OTHER = Site.digest(new byte[] {9});

    private static void assertRefused(ThrowingCallable act) {
        assertThatThrownBy(act).isInstanceOf(RefusedException.class);
    }

    @Test
    void uploadsAndRetirementsAreAuditedWithTheirActor() throws Exception {
        CatalogItem item = a.upload("os.tar", Site.random(2000, 1));
        a.catalog.remove(item.digest(), Optional.empty(), new Actor("ben", "shell"));

        assertThat(a.audit.events())
                .containsExactly(
                        AuditEvent.done(
                                Site.ADMIN, "content.add", item.digest().value(), "os.tar, revision 1, 2.0 KiB"),
                        AuditEvent.done(
                                new Actor("ben", "shell"),
                                "content.retire",
                                item.digest().value(),
                                "os.tar, revision 1, 2.0 KiB"));
    }

    @Test
    void aRefusalIsAuditedWithItsCause() throws Exception {
        CatalogItem item = a.upload("os.tar", Site.random(20, 2));
        b.follow(a);
        assertRefused(() -> b.uploads.create("x", OptionalLong.empty(), Site.ADMIN));
        assertRefused(() -> b.catalog.remove(item.digest(), Optional.empty(), Site.ADMIN));
        assertRefused(() -> a.catalog.remove(OTHER, Optional.empty(), Site.ADMIN));

        assertThat(b.audit.events())
                .extracting(AuditEvent::outcome, AuditEvent::action, AuditEvent::subject, AuditEvent::cause)
                .containsExactly(
                        line("content.add", "", "use-the-leader"),
                        line("content.retire", item.digest().value(), "use-the-leader"));
        assertThat(b.audit.events().get(0).detail()).startsWith("x: Use the leader https://");
        assertThat(a.audit.events())
                .extracting(AuditEvent::outcome, AuditEvent::action, AuditEvent::subject, AuditEvent::cause)
                .last()
                .isEqualTo(line("content.retire", OTHER.value(), "content-unknown"));
    }

    @Test
    void contentThatAClusterUsesCannotBeRetired() throws Exception {
        CatalogItem item = a.upload("etcd.provider", Site.random(20, 3));
        a.need(item.digest());

        assertRefused(() -> a.catalog.remove(item.digest(), Optional.empty(), Site.ADMIN));

        assertThat(a.catalog.items()).containsExactly(item);
        assertThat(a.audit.events())
                .last()
                .isEqualTo(AuditEvent.refused(
                        Site.ADMIN,
                        "content.retire",
                        item.digest().value(),
                        "content-in-use",
                        "etcd.provider is needed by cluster edge"));
    }

    private static Tuple line(String act, String subject, String cause) {
        return tuple(AuditEvent.Outcome.REFUSED, act, subject, cause);
    }

    @Test
    void anUploadThatIsRefusedMidwayIsAuditedWithItsActor() throws Exception {
        Upload upload = a.uploads.create("os.tar", OptionalLong.of(3), Site.ADMIN);
        assertRefused(() -> append(upload.id(), 1, 2));
        assertRefused(() -> append(upload.id(), 0, 4));
        Upload wrong = a.uploads.create("os.tar", OptionalLong.of(3), Site.ADMIN);
        append(wrong.id(), 0, 3);
        assertRefused(() -> a.uploads.finish(wrong.id(), Optional.of(OTHER)));

        assertThat(a.audit.events())
                .extracting(AuditEvent::actor, AuditEvent::action, AuditEvent::cause)
                .containsExactly(
                        tuple(Site.ADMIN, "content.add", "upload-offset"),
                        tuple(Site.ADMIN, "content.add", "upload-too-long"),
                        tuple(Site.ADMIN, "content.add", "checksum-mismatch"));
    }

    private void append(String id, long offset, int length) throws IOException {
        a.uploads.append(id, offset, new ByteArrayInputStream(new byte[length]));
    }

    @Test
    void anInvalidNameIsNotWrittenToTheAuditLog() {
        assertRefused(() -> a.uploads.create("evil\u001b[2J", OptionalLong.empty(), Site.ADMIN));

        assertThat(a.audit.events()).hasSize(1);
        assertThat(a.audit.events().get(0).cause()).isEqualTo("content-name-invalid");
        assertThat(a.audit.events().get(0).toString()).doesNotContain("\u001b");
    }

    @Test
    void aHostThatSendsTamperedChunksIsAuditedOnce() throws Exception {
        CatalogItem item = a.upload("bundle", Site.random(40 << 20, 3)); // large enough for several channels
        a.serve(new CorruptingContentServer(a.store));

        b.follow(a);

        await().until(() -> !b.audit.events().isEmpty());
        await().until(() -> !b.sync.status(item).reason().isEmpty());
        List<AuditEvent> events = b.audit.events();
        assertThat(events).hasSize(1);
        assertThat(events.get(0).action()).isEqualTo("content.chunk-refused");
        assertThat(events.get(0).actor()).isEqualTo(Actor.SYSTEM);
        assertThat(events.get(0).subject()).isEqualTo(a.identity.id().value());
        assertThat(events.get(0).cause()).isEqualTo("checksum-mismatch");
    }
}
