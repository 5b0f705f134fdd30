package org.bowline.spi.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

class ServiceWaitTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private interface Source {
        Optional<String> state();
    }

    private final List<String> shown = new ArrayList<>();
    private final AtomicLong clock = new AtomicLong();

    @Test
    void aWaitContinuesWithTheReplacementOfAModuleHoweverLongItIsMissing() throws Exception {
        Source stopping = () -> {
            throw new IllegalStateException("stopped");
        };

        Optional<String> last = follow(LIMIT, reporting("copying"), List.of(stopping), List.of(), reporting("done"));

        assertThat(last).contains("done");
        assertThat(shown).containsExactly("copying", "done");
    }

    @Test
    void aNewModuleGetsTimeToLoadItsState() throws Exception {
        assertThat(follow(LIMIT, reporting("copying"), List.of(Optional::empty), reporting("done")))
                .contains("done");
    }

    @Test
    void aWaitEndsIfItsSubjectNoLongerExists() {
        List<Source> forgetful = List.of(Optional::empty);

        assertThatThrownBy(() -> follow(LIMIT, reporting("copying"), forgetful, forgetful))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.NOT_FOUND));
    }

    @Test
    void aTimeoutStillShowsTheState() throws Exception {
        assertThat(follow(Duration.ZERO, reporting("copying"))).isEmpty();
        assertThat(shown).containsExactly("copying");
    }

    private static List<Source> reporting(String state) {
        return List.of(() -> Optional.of(state));
    }

    /** @param readings the registered services at each reading. The readings are 40 s apart */
    @SafeVarargs
    private Optional<String> follow(Duration limit, List<Source>... readings) throws Exception {
        Deque<List<Source>> lookups = new ArrayDeque<>();
        lookups.add(List.of()); // the first lookup subscribes
        for (List<Source> reading : readings) {
            lookups.add(reading);
        }
        BundleContext context = proxy(BundleContext.class, (self, method, arguments) -> {
            if (arguments[0] instanceof ServiceReference<?> reference) {
                return reference.getProperty("service");
            }
            clock.addAndGet(Duration.ofSeconds(40).toNanos());
            return lookups.remove().stream().map(ServiceWaitTest::reference).toList();
        });
        return new ServiceWait<>(new ServiceLookup(context), Source.class, (source, changed) -> () -> {}, clock::get)
                .follow("The copy", Source::state, shown::add, "done"::equals, limit);
    }

    private static Object reference(Source service) {
        return proxy(ServiceReference.class, (self, method, arguments) -> service);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
