package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.OptionalLong;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentTest {
    private static final byte[] BYTES = "0123456789".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    Path data;

    TestApi api;

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private HttpResponse<String> put(String path, byte[] bytes) throws Exception {
        return api.send(api.as("operator", path).PUT(BodyPublishers.ofByteArray(bytes)));
    }

    private HttpResponse<String> download(String range) throws Exception {
        Digest digest = api.content.list("a b.tar", BYTES).digest();
        return api.send(api.as("operator", "/content/" + digest + "/data").header("Range", range));
    }

    @Test
    void listsContentAndWhoAddedIt() throws Exception {
        api.content.list("bundle", BYTES);

        var item = TestApi.json(api.get("viewer", "/content")).path("items").get(0);
        var row = TestApi.json(api.get("viewer", "/sync")).path("items").get(0);

        assertThat(item.path("addedBy").asString()).isEqualTo("ann");
        assertThat(item.path("kind").asString()).isEqualTo("file");
        assertThat(row.path("host").asString()).isEqualTo(FakePairing.SELF.value());
        assertThat(row.path("digest").asString()).isEqualTo(item.path("digest").asString());
        assertThat(row.path("state").asString()).isEqualTo("synced");
        assertThat(row.path("percent").asInt()).isEqualTo(100);
    }

    @Test
    void theBriefSyncStatusListsOnlyUnsyncedItems() throws Exception {
        api.content.list("here", BYTES);
        Digest digest = api.content.list("on its way", new byte[2]).digest();
        HostContentStatus half = new HostContentStatus(HostContentStatus.State.SYNCING, 50, 1, "", 0, "", "");
        api.content.behind.put(digest, half);

        var brief = TestApi.json(api.get("viewer", "/sync?brief=true"));

        assertThat(brief.path("hosts")).hasSize(1);
        assertThat(brief.path("digests")).hasSize(2);
        assertThat(brief.path("items").findValuesAsString("digest")).containsExactly(digest.toString());
        assertThat(TestApi.json(api.get("viewer", "/sync")).path("items")).hasSize(2);
        assertThat(TestApi.problem(api.get("viewer", "/sync?brief=perhaps"))).isEqualTo("request-invalid");
    }

    @Test
    void theFingerprintOfTheSyncStatusHasAFixedSize() {
        api.content.list("one", BYTES);
        String one = WatchedSource.read(api.service(ContentRoutes.class)).get(1).fingerprint();

        api.content.list("two", new byte[2]);
        String two = WatchedSource.read(api.service(ContentRoutes.class)).get(1).fingerprint();

        assertThat(two).isNotEqualTo(one).hasSameSizeAs(one);
    }

    @Test
    void removesContentAndRetriesTransfers() throws Exception {
        Digest digest = api.content.list("bundle", BYTES).digest();

        assertThat(api.send("operator", "DELETE", "/content/" + digest, "").statusCode())
                .isEqualTo(204);
        assertThat(TestApi.problem(api.send("operator", "DELETE", "/content/" + digest, "")))
                .isEqualTo("content-unknown");
        assertThat(api.send("operator", "POST", "/sync/retry", "{}").statusCode())
                .isEqualTo(204);
        assertThat(api.content.retries).isEqualTo(1);
    }

    @Test
    void refusesAnInvalidOrUnknownDigest() throws Exception {
        String unknown = "sha256:" + "0".repeat(64);

        assertThat(TestApi.problem(api.get("viewer", "/content/abc"))).isEqualTo("content-digest-invalid");
        assertThat(TestApi.problem(api.get("viewer", "/content/" + unknown))).isEqualTo("content-unknown");
        assertThat(TestApi.problem(api.get("operator", "/content/" + unknown + "/data")))
                .isEqualTo("content-unknown");
    }

    @Test
    void downloadsAWholeItem() throws Exception {
        Digest digest = api.content.list("a b.tar", BYTES).digest();

        HttpResponse<String> all = api.get("operator", "/content/" + digest + "/data");

        assertThat(all.statusCode()).isEqualTo(200);
        assertThat(all.body()).isEqualTo("0123456789");
        assertThat(all.headers().firstValue("ETag")).hasValue("\"" + digest + "\"");
        assertThat(all.headers().firstValue("Content-Disposition")).hasValue("attachment; filename*=UTF-8''a%20b.tar");
    }

    @Test
    void setAsideContentRequiresAnAdmin() throws Exception {
        Digest digest = api.content.list("a b.tar", BYTES).digest();
        api.content.aside.put(digest, api.content.listed.remove(digest));

        for (String path : List.of("/content/" + digest, "/content/" + digest + "/data")) {
            for (String role : List.of("viewer", "operator", "deployer")) {
                assertThat(TestApi.problem(api.get(role, path))).isEqualTo("forbidden");
            }
            assertThat(api.get("admin", path).statusCode()).isEqualTo(200);
        }
        assertThat(api.audit.events()).hasSize(6);
    }

    @Test
    void downloadsAByteRange() throws Exception {
        HttpResponse<String> middle = download("bytes=2-4");

        assertThat(middle.statusCode()).isEqualTo(206);
        assertThat(middle.body()).isEqualTo("234");
        assertThat(middle.headers().firstValue("Content-Range")).hasValue("bytes 2-4/10");
        assertThat(download("bytes=7-").body()).isEqualTo("789");
        assertThat(download("bytes=-2").body()).isEqualTo("89");
        assertThat(download("bytes=8-99").body()).isEqualTo("89");
    }

    @Test
    void refusesARangeBeyondTheEnd() throws Exception {
        HttpResponse<String> behind = download("bytes=10-");

        assertThat(behind.statusCode()).isEqualTo(416);
        assertThat(behind.headers().firstValue("Content-Range")).hasValue("bytes */10");
        assertThat(behind.body()).isEmpty();
    }

    @Test
    void ignoresUnsupportedRanges() throws Exception {
        assertThat(download("bytes=0-1,4-5").body()).isEqualTo("0123456789");
        assertThat(download("lines=1-2").statusCode()).isEqualTo(200);
        assertThat(download("bytes=5-2").statusCode()).isEqualTo(200);
    }

    @Test
    void refusesToDownloadContentThatIsNotOnThisHost() throws Exception {
        Digest digest = api.content.list("bundle", BYTES).digest();
        api.content.stored.clear();

        assertThat(TestApi.problem(api.get("operator", "/content/" + digest + "/data")))
                .isEqualTo("content-not-here");
    }

    @Test
    void uploadsAFileInOneRequest() throws Exception {
        HttpResponse<String> uploaded = put("/uploads/my%20file.tar", BYTES);

        assertThat(uploaded.statusCode()).isEqualTo(201);
        assertThat(TestApi.json(uploaded).path("name").asString()).isEqualTo("my file.tar");
        assertThat(TestApi.json(uploaded).path("size").asInt()).isEqualTo(10);
        assertThat(uploaded.headers().firstValue("Location")).hasValue("/api/v1/content/" + FakeContent.digest(BYTES));
        assertThat(put("/uploads?name=again.tar", BYTES).statusCode()).isEqualTo(201);
        assertThat(TestApi.problem(put("/uploads", BYTES))).isEqualTo("content-name-invalid");
    }

    @Test
    void verifiesTheExpectedDigest() throws Exception {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(BYTES);
        String base64 = Base64.getEncoder().encodeToString(hash);
        HttpRequest.Builder right = api.as("operator", "/uploads/a")
                .header("Repr-Digest", "sha-256=:" + base64 + ":")
                .PUT(BodyPublishers.ofByteArray(BYTES));
        HttpRequest.Builder wrong = api.as("operator", "/uploads/b")
                .header("Digest", "SHA-256=" + base64)
                .PUT(BodyPublishers.ofByteArray(new byte[3]));

        assertThat(api.send(right).statusCode()).isEqualTo(201);
        assertThat(TestApi.problem(api.send(wrong))).isEqualTo("checksum-mismatch");
        assertThat(TestApi.problem(put("/uploads/c?digest=" + FakeContent.digest(BYTES), new byte[1])))
                .isEqualTo("checksum-mismatch");
        assertThat(api.content.items()).extracting("name").containsExactly("a");
        assertThat(api.content.running).isEmpty();
    }

    private HttpRequest.Builder part(String range, String bytes) {
        return api.as("operator", "/uploads/f").header("Content-Range", range).PUT(BodyPublishers.ofString(bytes));
    }

    @Test
    void aPartialFileIsNeverAcceptedAsComplete() throws Exception {
        for (String range : List.of("bytes 0-2/6", "bytes 3-5/*", "bytes 3-6/7", "3-5/6")) {
            assertThat(TestApi.problem(api.send(part(range, "def")))).isEqualTo("request-invalid");
        }
        assertThat(TestApi.problem(api.send(part("bytes 3-5/6", "def")))).isEqualTo("upload-unknown");
        assertThat(api.content.items()).isEmpty();
        assertThat(api.send(part("bytes 0-5/6", "abcdef")).statusCode()).isEqualTo(201);
    }

    @Test
    void anInterruptedUploadCanBeResumedByName() throws Exception {
        Actor sender = new Actor("operator-token", "rest");
        String id = api.content.create("f", OptionalLong.of(6), sender).id();
        api.content.append(id, 0, new ByteArrayInputStream("abc".getBytes()));
        assertThat(head("/uploads/f").headers().firstValue("Upload-Offset")).hasValue("3");

        api.content.shortages = List.of(new Catalog.Shortage(FakePairing.SELF, "beta", 6, 1));
        HttpResponse<String> uploaded = api.send(part("bytes 3-5/6", "def"));

        assertThat(uploaded.statusCode()).isEqualTo(201);
        assertThat(TestApi.json(uploaded).path("size").asInt()).isEqualTo(6);
        assertThat(TestApi.json(uploaded).at("/noSpaceOn/0/name").asString()).isEqualTo("beta");
    }

    @Test
    void unpacksAnArchiveAndRefusesAnExplicitName() throws Exception {
        byte[] archive = "maps/a\nmaps/b".getBytes(StandardCharsets.US_ASCII);
        api.content.shortages = List.of(new Catalog.Shortage(FakePairing.SELF, "beta", 6, 1));

        assertThat(TestApi.problem(put("/uploads/f?unpack=true", archive))).isEqualTo("request-invalid");
        var uploaded = TestApi.json(put("/uploads?unpack=true", archive));

        assertThat(uploaded.path("items").findValuesAsString("name")).containsExactly("maps/a", "maps/b");
        assertThat(uploaded.at("/noSpaceOn/0/name").asString()).isEqualTo("beta");
    }

    @Test
    void aFormUploadIsRefusedWithTheCorrectCurlCommand() throws Exception {
        for (String form : List.of("application/x-www-form-urlencoded", "Multipart/form-data")) {
            HttpResponse<String> refused = api.send(api.as("operator", "/uploads/f")
                    .header("Content-Type", form)
                    .PUT(BodyPublishers.ofString("ab")));
            assertThat(TestApi.problem(refused)).isEqualTo("upload-is-form");
            assertThat(TestApi.json(refused).path("fix").asString()).contains("curl -T FILE");
        }
        assertThat(api.content.items()).isEmpty();
    }

    @Test
    void uploadsAFileInPartsWithTus() throws Exception {
        String at = begin();
        assertThat(patch(at, 0, "01234", null).headers().firstValue("Upload-Offset"))
                .hasValue("5");
        assertThat(api.content.items()).isEmpty();
        HttpResponse<String> half = head(at);
        assertThat(half.headers().firstValue("Upload-Offset")).hasValue("5");
        assertThat(half.headers().firstValue("Upload-Length")).hasValue("10");

        HttpResponse<String> last = patch(at, 5, "56789", null);

        assertThat(last.statusCode()).isEqualTo(204);
        assertThat(last.headers().firstValue("Upload-Offset")).hasValue("10");
        assertThat(api.content.items()).extracting("name").containsExactly("a b.tar");
        assertThat(api.content.items().get(0).digest()).isEqualTo(FakeContent.digest(BYTES));
    }

    @Test
    void aClientThatMissedTheFinalResponseLearnsThatTheUploadIsComplete() throws Exception {
        String at = begin();
        patch(at, 0, "0123456789", null);

        assertThat(head(at).headers().firstValue("Upload-Offset")).hasValue("10");
        assertThat(patch(at, 10, "", null).statusCode()).isEqualTo(204);
        assertThat(api.content.items()).hasSize(1);
    }

    @Test
    void discardsAPartWithAWrongChecksum() throws Exception {
        String at = begin();
        byte[] hash = MessageDigest.getInstance("SHA-256").digest("01234".getBytes());
        String checksum = "sha256 " + Base64.getEncoder().encodeToString(hash);

        HttpResponse<String> wrong = patch(at, 0, "01235", checksum);

        assertThat(wrong.statusCode()).isEqualTo(460);
        assertThat(TestApi.problem(wrong)).isEqualTo("checksum-mismatch");
        assertThat(head(at).headers().firstValue("Upload-Offset")).hasValue("0");
        assertThat(patch(at, 0, "01234", checksum).statusCode()).isEqualTo(204);
    }

    @Test
    void anUploadIsCompleteOnlyAfterItIsCommitted() throws Exception {
        String at = begin();
        api.content.quorumFailures = 2;

        assertThat(TestApi.problem(patch(at, 0, "0123456789", null))).isEqualTo("no-quorum");
        assertThat(head(at).statusCode()).isEqualTo(503);
        assertThat(api.content.items()).isEmpty();

        assertThat(head(at).headers().firstValue("Upload-Offset")).hasValue("10");
        assertThat(api.content.items()).hasSize(1);
    }

    @Test
    void anEmptyUploadCompletesImmediately() throws Exception {
        assertThat(head(begin(0)).headers().firstValue("Upload-Offset")).hasValue("0");
        assertThat(api.content.items()).hasSize(1);
    }

    @Test
    void refusesAPartWithAWrongOffsetOrUploadId() throws Exception {
        assertThat(TestApi.problem(patch(begin(), 3, "x", null))).isEqualTo("upload-offset");
        assertThat(TestApi.problem(patch("/uploads/none", 0, "x", null))).isEqualTo("upload-unknown");
    }

    @Test
    void cancelsAnUpload() throws Exception {
        String at = begin();

        assertThat(api.send(api.as("operator", at).DELETE()).statusCode()).isEqualTo(204);

        assertThat(head(at).statusCode()).isEqualTo(404);
        assertThat(api.content.running).isEmpty();
        Actor actor = new Actor("operator-token", "rest");
        assertThat(api.audit.events()).containsExactly(AuditEvent.done(actor, "content.cancel", "", "a b.tar"));
    }

    @Test
    void onlyAdminsSeeFullUploadIds() throws Exception {
        String id = begin().substring("/uploads/".length());

        assertThat(api.get("admin", "/uploads").body()).contains(id);
        assertThat(api.get("operator", "/uploads").body()).contains("a b.tar").doesNotContain(id);
    }

    @Test
    void listsTheSupportedTusExtensions() throws Exception {
        var options = api.to("/uploads").method("OPTIONS", BodyPublishers.noBody());

        assertThat(api.send(options).headers().firstValue("Tus-Extension")).hasValue("creation,termination,checksum");
    }

    private String begin() throws Exception {
        return begin(10);
    }

    private String begin(int length) throws Exception {
        String name = Base64.getEncoder().encodeToString("a b.tar".getBytes());
        HttpResponse<String> started = api.send(api.as("operator", "/uploads")
                .header("Tus-Resumable", "1.0.0")
                .header("Upload-Length", Integer.toString(length))
                .header("Upload-Metadata", "filetype eA==,filename " + name)
                .POST(BodyPublishers.noBody()));
        assertThat(started.statusCode()).isEqualTo(201);
        return started.headers().firstValue("Location").orElseThrow().substring("/api/v1".length());
    }

    private HttpResponse<String> patch(String at, long offset, String bytes, String checksum) throws Exception {
        var request = api.as("operator", at)
                .header("Tus-Resumable", "1.0.0")
                .header("Upload-Offset", Long.toString(offset))
                .header("Content-Type", "application/offset+octet-stream")
                .method("PATCH", BodyPublishers.ofString(bytes));
        return api.send(checksum == null ? request : request.header("Upload-Checksum", checksum));
    }

    private HttpResponse<String> head(String at) throws Exception {
        return api.send(
                api.as("operator", at).header("Tus-Resumable", "1.0.0").method("HEAD", BodyPublishers.noBody()));
    }
}
