package org.bowline.settings;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Setting.HostStatus;
import org.bowline.settings.form.Forms;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.ModuleThreads;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;

/** A test host that runs the settings module on in-memory services. */
final class SettingsTestHost implements AutoCloseable {
    static final Actor ANN = new Actor("ann", "rest");
    private static final String THREAD = "bowline-settings";

    /** The state shared by all hosts in a test. */
    static final class World {
        final MemoryGroup.World groups = new MemoryGroup.World();
        final MemoryPresence.Board board = new MemoryPresence.Board();
    }

    final TestIdentity identity = new TestIdentity();
    final MemoryConfigurations configurations = new MemoryConfigurations();
    final AtomicLong nanoTime = new AtomicLong();
    final Forms forms = new Forms(nanoTime::get);
    final MemoryAudit audit = new MemoryAudit(identity.id());
    final TestHost host;
    final MemoryGroup group;
    private final Path base;
    private final MemoryPresence presence;
    private final AtomicReference<Callable<?>> afterNextGroupRead = new AtomicReference<>(() -> null);
    private final ModuleThreads threads = new ModuleThreads(THREAD);
    GroupSettings settings;

    SettingsTestHost(World world, Path folder, String name) throws IOException {
        base = folder.resolve(name);
        host = TestHost.linkable(name, base);
        group = new MemoryGroup(world.groups, new Member(identity.id(), "key", host.facts(), 1));
        presence = new MemoryPresence(world.board, identity.id(), host.bootId());
        settings = start(false);
    }

    /** Restarts the module with the given value of {@code system.apply}. */
    void restart(boolean apply) throws IOException {
        close();
        settings = start(apply);
    }

    private GroupSettings start(boolean apply) throws IOException {
        GroupSettings next =
                new GroupSettings(new Config(apply, system()), host, watched(), presence, audit, forms, configurations);
        threads.track(next::start);
        return next;
    }

    /** The {@code system} section of {@code bowline.yaml}. */
    private record Config(boolean apply, String root) implements GroupSettings.Config {
        Config(boolean apply, Path system) {
            this(apply, system.toString());
        }

        @Override
        public Class<? extends Annotation> annotationType() {
            return GroupSettings.Config.class;
        }
    }

    /** Runs an action once on the module's thread, right after the thread next reads the group view. */
    void afterNextGroupRead(Callable<?> act) {
        afterNextGroupRead.set(act);
    }

    private Group watched() {
        return (Group) Proxy.newProxyInstance(
                Group.class.getClassLoader(), new Class<?>[] {Group.class}, (self, method, args) -> {
                    Object result = delegate(method, args);
                    boolean readsView = method.getName().equals("view");
                    if (readsView && Thread.currentThread().getName().equals(THREAD)) {
                        afterNextGroupRead.getAndSet(() -> null).call();
                    }
                    return result;
                });
    }

    private Object delegate(Method method, Object[] args) throws Throwable {
        try {
            return method.invoke(group, args);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** Returns the root directory of this host's system files. */
    Path system() {
        return base.resolve("system");
    }

    void follow(SettingsTestHost leader) throws IOException {
        Member member = new Member(identity.id(), "key", host.facts(), 0);
        leader.group.commit(Commit.of(ANN, new Change.Admit(member)));
        group.follow(leader.group.invitation(identity.id()));
    }

    Setting setting(String pid) {
        return settings.all().stream()
                .filter(one -> one.pid().equals(pid))
                .findFirst()
                .orElseThrow();
    }

    Setting change(String pid, String field, String... values) throws IOException {
        return settings.change(pid, Map.of(field, List.of(values)), setting(pid).revision(), ANN);
    }

    List<String> value(String pid, String field) {
        return setting(pid).values().getOrDefault(field, List.of());
    }

    /** Returns the configured log level. */
    String level() {
        Object level = configurations
                .byPid
                .getOrDefault("org.ops4j.pax.logging", Map.of())
                .get("log4j2.logger.bowline.level");
        return String.valueOf(level);
    }

    /** Returns the state of a setting on another host, as seen from this host. */
    HostStatus on(SettingsTestHost other, String pid) {
        return setting(pid).hosts().stream()
                .filter(one -> one.host().equals(other.identity.id()))
                .findFirst()
                .orElseThrow();
    }

    void awaitState(SettingsTestHost other, String pid, Setting.State state) {
        await().until(() -> on(other, pid).state() == state);
    }

    @Override
    public void close() {
        settings.stop();
        threads.awaitEnd();
    }
}
