package org.bowline.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.api.settings.Setting.State;
import org.bowline.api.settings.Settings;
import org.bowline.api.settings.SettingsForm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests forms that modules register and unregister at runtime. The form definitions are in the test resources. */
class PluginFormsTest {
    private static final String HELLO = "com.example.hello";
    private static final String LOCAL = "com.example.local";

    private record PluginForm(String pid, Scope scope, Check check) implements SettingsForm {
        PluginForm(String pid, Scope scope) {
            this(pid, scope, values -> Optional.empty());
        }
    }

    @TempDir
    private Path folder;

    private final SettingsTestHost.World world = new SettingsTestHost.World();
    private final SettingsForm hello = () -> HELLO;
    private SettingsTestHost leader;
    private SettingsTestHost follower;

    @BeforeEach
    void link() throws IOException {
        leader = new SettingsTestHost(world, folder, "edge-1");
        follower = new SettingsTestHost(world, folder, "edge-2");
        follower.follow(leader);
        leader.forms.addForm(hello);
    }

    @AfterEach
    void stop() {
        leader.close();
        follower.close();
    }

    private static Object refusal(ThrowingCallable call) {
        return catchThrowableOfType(RefusedException.class, call).refusal();
    }

    private static List<String> pids(SettingsTestHost host) {
        return host.settings.all().stream().map(Setting::pid).toList();
    }

    @Test
    void watchersSeeAFormAppearAndDisappear() {
        AtomicReference<List<String>> seen = new AtomicReference<>(List.of());
        follower.settings.watch(() -> seen.set(pids(follower)));

        follower.forms.addForm(hello);
        assertThat(seen.get()).endsWith(HELLO, "bowline.host");
        assertThat(follower.value(HELLO, "greeting")).containsExactly("hello, world");

        follower.forms.removeForm(hello);
        assertThat(seen.get()).doesNotContain(HELLO);
    }

    @Test
    void aHostWithoutTheFormIsPendingAndShowsNothingUntilTheFormArrives() throws IOException {
        leader.change(HELLO, "token", "hunter2");
        leader.change(HELLO, "greeting", "moin");
        leader.change("bowline.tags", "tags", "later");
        leader.awaitState(follower, "bowline.tags", State.APPLIED);

        assertThat(leader.on(follower, HELLO).state()).isEqualTo(State.PENDING);
        assertThat(follower.settings.problem()).isEmpty();
        assertThat(follower.settings.journal()).hasSize(1);
        assertThat(follower.configurations.byPid).doesNotContainKey(HELLO);
        assertThat(refusal(() -> follower.settings.effective(HELLO))).isEqualTo(Refusal.SETTING_UNKNOWN);

        follower.forms.addForm(hello);

        leader.awaitState(follower, HELLO, State.APPLIED);
        assertThat(follower.configurations.byPid.get(HELLO)).isEqualTo(Map.of("greeting", "moin"));
        assertThat(follower.value(HELLO, "token")).containsExactly(Settings.MASK);
        assertThat(follower.settings.effective(HELLO)).containsEntry("token", List.of("hunter2"));
    }

    @Test
    void theConfigurationSurvivesAModuleUpdateAndValuesSurviveItsRemoval() throws IOException {
        leader.change(HELLO, "greeting", "moin");
        leader.awaitState(leader, HELLO, State.APPLIED);

        leader.forms.removeForm(hello);
        for (String tag : List.of("one", "two")) { // the second round proves that the first has finished
            leader.change("bowline.tags", "tags", tag);
            leader.awaitState(leader, "bowline.tags", State.APPLIED);
        }
        assertThat(leader.configurations.byPid).containsKey(HELLO);
        assertThat(leader.settings.problem()).isEmpty();
        assertThat(refusal(() -> leader.settings.plan(HELLO, Map.of()))).isEqualTo(Refusal.BEING_UPDATED);

        leader.nanoTime.addAndGet(Duration.ofSeconds(61).toNanos());
        leader.change("bowline.tags", "tags", "three");
        await().until(() -> !leader.configurations.byPid.containsKey(HELLO));
        assertThat(leader.configurations.byPid).containsKey("bowline.tags");
        assertThat(refusal(() -> leader.settings.plan(HELLO, Map.of()))).isEqualTo(Refusal.SETTING_UNKNOWN);

        leader.forms.addForm(hello);
        assertThat(leader.value(HELLO, "greeting")).containsExactly("moin");
    }

    @Test
    void aHostLocalFormIsValidatedAndAppliedLocally() throws IOException {
        follower.forms.addForm(new PluginForm(LOCAL, Scope.HOST));

        assertThat(refusal(() -> follower.change(LOCAL, "loud", "maybe"))).isEqualTo(Refusal.SETTING_INVALID);
        assertThat(refusal(() -> follower.change(LOCAL, "count", "3000000000"))).isEqualTo(Refusal.SETTING_INVALID);
        follower.change(LOCAL, "loud", "true");

        await().until(() -> Map.of("loud", "true").equals(follower.configurations.byPid.get(LOCAL)));
        assertThat(follower.settings.effective(LOCAL))
                .isEqualTo(Map.of("loud", List.of("true"), "words", List.of("a", "b")));
    }

    @Test
    void aDuplicateFormIsReportedAndUsedOnlyAfterTheFirstIsRemoved() throws IOException {
        leader.forms.addForm(new PluginForm(HELLO, Scope.GROUP, values -> {
            throw new IllegalStateException("a bug");
        }));

        leader.change(HELLO, "greeting", "moin");
        assertThat(pids(leader)).containsOnlyOnce(HELLO);
        assertThat(leader.settings.problem()).isPresent();

        leader.forms.removeForm(hello);

        assertThat(leader.settings.problem()).isEmpty();
        assertThat(refusal(() -> leader.change(HELLO, "greeting", "hi"))).isEqualTo(Refusal.SETTING_INVALID);
        assertThat(leader.settings.journal()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"com.example.missing, GROUP", "com.example.ratio, GROUP", "com.example.hello, HOST", "a)(b, GROUP"})
    void anInvalidFormIsIgnoredAndReportedUntilItIsRemoved(String pid, Scope scope) {
        SettingsForm invalid = new PluginForm(pid, scope);

        follower.forms.addForm(invalid);
        assertThat(pids(follower)).doesNotContain(pid);
        assertThat(follower.settings.problem()).isPresent();

        follower.forms.removeForm(invalid);
        assertThat(follower.settings.problem()).isEmpty();
    }
}
