package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.LeaderView;
import org.bowline.api.pairing.LinkPreview;
import org.bowline.spi.monitoring.SiteCheck;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostsTest {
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

    @Test
    void listsHostsAndReportsReadiness() throws Exception {
        var hosts = TestApi.json(api.get("viewer", "/hosts"));

        assertThat(hosts.path("ready").asBoolean()).isTrue();
        assertThat(hosts.path("items")).hasSize(1);
        var row = hosts.path("items").get(0);
        assertThat(row.path("id").asString()).isEqualTo(FakePairing.SELF.value());
        assertThat(row.path("status").asString()).isEqualTo("ready");
        assertThat(row.path("role").isNull()).isTrue();
        assertThat(row.path("lastContact").asString()).isEqualTo("1970-01-01T00:00:00Z");
        assertThat(row.path("cannotUnlink").isNull()).isTrue();
    }

    @Test
    void isNotReadyWhileAModuleIsUnavailable() throws Exception {
        api.modules.catalog = null;

        assertThat(TestApi.json(api.get("viewer", "/hosts")).path("ready").asBoolean(true))
                .isFalse();
        assertThat(api.send(api.to("/health")).body())
                .isEqualTo("{\"ready\":false,\"reason\":\"The agent is starting\",\"outage\":false}");
    }

    @Test
    void isNotReadyUntilAllModulesHaveStarted() throws Exception {
        api.modules.startingModule = () -> "";

        assertThat(api.send(api.to("/health")).body())
                .isEqualTo("{\"ready\":false,\"reason\":\"The agent is starting\",\"outage\":false}");
    }

    @Test
    void anOutageIsReportedWithoutDetailsAndDoesNotAffectReadiness() throws Exception {
        api.modules.site =
                () -> List.of(new SiteCheck.Finding("application/shop", new Reason("Down", "Fix it"), "/shop", true));

        var health = api.send(api.to("/health"));

        assertThat(health.statusCode()).isEqualTo(200);
        assertThat(health.body()).isEqualTo("{\"ready\":true,\"reason\":\"\",\"outage\":true}");
    }

    @Test
    void unlinksAFollowerAndItself() throws Exception {
        api.pairing.rows.add(FakePairing.row(FakePairing.OTHER, false));

        var other = api.send("operator", "DELETE", "/hosts/" + FakePairing.OTHER, "");
        var self = api.send("operator", "DELETE", "/hosts/" + FakePairing.SELF, "");

        assertThat(other.statusCode()).isEqualTo(204);
        assertThat(self.statusCode()).isEqualTo(204);
        assertThat(api.pairing.acts).containsExactly("unlink " + FakePairing.OTHER, "unlink self");
    }

    @Test
    void refusesAnUnsupportedDryRunInsteadOfMakingTheChange() throws Exception {
        var dry = api.send("operator", "POST", "/leader?dryRun=true", "");

        assertThat(TestApi.problem(dry)).isEqualTo("request-invalid");
        assertThat(api.pairing.acts).isEmpty();
    }

    @Test
    void forgetsAHostOnlyOnRequest() throws Exception {
        api.pairing.rows.add(FakePairing.row(FakePairing.OTHER, false));
        String other = "/hosts/" + FakePairing.OTHER;

        var odd = api.send("operator", "DELETE", other + "?forget=maybe", "");
        var not = api.send("operator", "DELETE", other + "?forget=false", "");
        var done = api.send("operator", "DELETE", other + "?forget=true", "");

        assertThat(TestApi.problem(odd)).isEqualTo("request-invalid");
        assertThat(not.statusCode()).isEqualTo(204);
        assertThat(done.statusCode()).isEqualTo(204);
        assertThat(api.pairing.acts).containsExactly("unlink " + FakePairing.OTHER, "forget " + FakePairing.OTHER);
    }

    @Test
    void everyDangerousActionSupportsADryRun() throws Exception {
        api.pairing.rows.add(FakePairing.row(FakePairing.OTHER, false));
        String other = "/hosts/" + FakePairing.OTHER;

        assertThat(planned("DELETE", other)).isEqualTo("unlink " + FakePairing.OTHER);
        assertThat(planned("DELETE", other + "?forget=true")).isEqualTo("forget " + FakePairing.OTHER);
        assertThat(planned("DELETE", "/hosts/" + FakePairing.SELF)).isEqualTo("unlink this host");
        assertThat(planned("DELETE", "/link")).isEqualTo("unlink this host");
        assertThat(planned("DELETE", "/leader")).isEqualTo("stop-leading this host");
        assertThat(planned("POST", "/leader/takeover")).isEqualTo("take-over this host");
        assertThat(planned("POST", "/leader/yield")).isEqualTo("yield this host");
        assertThat(api.pairing.acts).isEmpty();
    }

    private String planned(String method, String path) throws Exception {
        String dry = path + (path.contains("?") ? "&" : "?") + "dryRun=true";
        HttpResponse<String> response = api.send("admin", method, dry, "");
        assertThat(response.statusCode()).isEqualTo(200);
        var plan = TestApi.json(response);
        return plan.path("title").asString() + " "
                + plan.path("changes").get(0).path("subject").asString();
    }

    @Test
    void aRefusedPlanIncludesTheReason() throws Exception {
        api.pairing.planRefused = Optional.of(new Reason(Refusal.HAS_FOLLOWERS, "3 hosts are linked"));

        var plan = api.send("operator", "DELETE", "/leader?dryRun=true", "");

        assertThat(plan.statusCode()).isEqualTo(200);
        assertThat(TestApi.json(plan).path("refused").path("code").asString()).isEqualTo("has-followers");
    }

    @Test
    void refusesAddressChangesAndInvalidBodies() throws Exception {
        String self = "/hosts/" + FakePairing.SELF;

        assertThat(TestApi.problem(change(self, "{\"addresses\":[\"192.0.2.99\"]}")))
                .isEqualTo("address-fixed");
        assertThat(TestApi.problem(change(self, "{\"addresses\":[\"not an address\"]}")))
                .isEqualTo("address-fixed");
        assertThat(TestApi.problem(change(self, "{}"))).isEqualTo("request-invalid");
        assertThat(TestApi.problem(change(self, "{\"addresses\":[null]}"))).isEqualTo("request-invalid");
        assertThat(TestApi.problem(change(self, "{\"addresses\":[[]]}"))).isEqualTo("request-invalid");
        assertThat(TestApi.problem(change("/hosts/nonsense", "{\"addresses\":[]}")))
                .isEqualTo("host-unknown");
    }

    private HttpResponse<String> change(String path, String body) throws Exception {
        return api.send("operator", "PATCH", path, body);
    }

    @Test
    void onlyAnAdminCanCheckAHostAtANewAddress() throws Exception {
        String path = "/hosts/" + FakePairing.SELF + "/check?address=198.51.100.7";

        assertThat(TestApi.problem(api.send("operator", "POST", path, ""))).isEqualTo("forbidden");
        assertThat(TestApi.json(api.send("admin", "POST", path, ""))
                        .at("/tries/0/endpoint")
                        .asString())
                .contains("198.51.100.7");
    }

    @Test
    void checksWhetherAHostCanBeReached() throws Exception {
        var check = api.send("operator", "POST", "/hosts/" + FakePairing.SELF + "/check", "");
        var unknown = api.send("operator", "POST", "/hosts/" + FakePairing.OTHER + "/check", "");

        assertThat(TestApi.json(check).path("tries")).hasSize(2);
        assertThat(TestApi.json(check)
                        .path("tries")
                        .get(1)
                        .path("failed")
                        .path("code")
                        .asString())
                .isEqualTo("peer-unreachable");
        assertThat(TestApi.problem(unknown)).isEqualTo("host-unknown");
    }

    @Test
    void showsThatAHostMovedAndWhyItCannotBeForgotten() throws Exception {
        var row = TestApi.json(api.get("viewer", "/hosts/" + FakePairing.SELF));

        assertThat(row.path("moved").path("from").get(0).asString()).isEqualTo("192.0.2.6");
        assertThat(row.path("cannotForget").path("code").asString()).isEqualTo("host-reachable");
    }

    @Test
    void takesOverAndYieldsOnBehalfOfTheClient() throws Exception {
        var unchallenged = api.send("admin", "POST", "/leader/yield", "");
        api.pairing.challenge = Optional.of(new LeaderView.Challenge(FakePairing.OTHER, "other", "192.0.2.8", 2, 1, 3));

        var taken = api.send("admin", "POST", "/leader/takeover", "");
        var yielded = api.send("admin", "POST", "/leader/yield", "");

        assertThat(TestApi.problem(unchallenged)).isEqualTo("not-challenged");
        assertThat(TestApi.json(taken).path("leading").asBoolean()).isTrue();
        assertThat(TestApi.json(taken).path("challenge").path("following").asInt())
                .isEqualTo(1);
        assertThat(yielded.statusCode()).isEqualTo(200);
        assertThat(api.pairing.acts).containsExactly("take over by admin-token", "yield by admin-token");
    }

    @Test
    void showsTheChecksOfAJoiningHostToAViewerButNoToken() throws Exception {
        api.pairing.leading = true;
        var check = new LinkPreview.Check("Same system", "debian 12", Optional.empty());
        api.pairing.joining.add(new LeaderView.Joining(
                FakePairing.OTHER, "other", "192.0.2.8", Status.PENDING, List.of(check), Optional.empty()));

        var leader = api.get("viewer", "/leader");

        assertThat(TestApi.json(leader).path("joining").get(0).path("checks")).hasSize(1);
        assertThat(leader.body()).doesNotContain(FakePairing.TOKEN);
    }

    @Test
    void refusesAnUnknownHost() throws Exception {
        assertThat(TestApi.problem(api.get("viewer", "/hosts/" + FakePairing.OTHER)))
                .isEqualTo("host-unknown");
        assertThat(TestApi.problem(api.get("viewer", "/hosts/nonsense"))).isEqualTo("host-unknown");
    }

    @Test
    void startsTokenGenerationOnBehalfOfTheClient() throws Exception {
        HttpResponse<String> started = api.send("operator", "POST", "/leader", "{}");

        var leader = TestApi.json(started);
        assertThat(leader.path("leading").asBoolean()).isTrue();
        assertThat(leader.path("token").path("text").asString()).isEqualTo(FakePairing.TOKEN);
        assertThat(leader.path("token").path("leftSeconds").asDouble()).isEqualTo(90.0);
        assertThat(api.pairing.acts).containsExactly("start by operator-token through rest");
    }

    @Test
    void showsTheTokenToOperatorsButNotViewers() throws Exception {
        api.pairing.leading = true;

        assertThat(TestApi.json(api.get("viewer", "/leader")).path("token").isNull())
                .isTrue();
        assertThat(TestApi.problem(api.get("viewer", "/leader/token"))).isEqualTo("forbidden");
        assertThat(api.get("operator", "/leader/token.txt").body()).isEqualTo(FakePairing.TOKEN + "\n");
        assertThat(TestApi.json(api.get("operator", "/leader/token"))
                        .path("text")
                        .asString())
                .isEqualTo(FakePairing.TOKEN);
    }

    @Test
    void aHostThatIsNotALeaderHasNoToken() throws Exception {
        assertThat(TestApi.problem(api.get("operator", "/leader/token"))).isEqualTo("not-leading");
    }

    @Test
    void theStateDumpIsStableAndContainsNoSecrets() throws Exception {
        byte[] value = {'1'};
        api.group.group.commit(Commit.of(
                Actor.SYSTEM, new Change.Put("notes", "a", value), new Change.Put("notes-secrets", "a", value)));

        var first = api.get("admin", "/diagnostics/state");
        var second = api.get("admin", "/diagnostics/state");

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(second.body()).isEqualTo(first.body());
        assertThat(TestApi.json(first).path("group").path("members")).hasSize(1);
        assertThat(TestApi.json(first).path("slices").propertyNames())
                .contains("notes")
                .doesNotContain("notes-secrets");
    }
}
