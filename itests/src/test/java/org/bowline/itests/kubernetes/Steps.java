package org.bowline.itests.kubernetes;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.lang.reflect.Method;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Prints the duration of each test. After the first failure, prints diagnostics and skips the remaining tests. */
final class Steps implements InvocationInterceptor {
    private final Supplier<String> diagnostics;
    private boolean failed;

    Steps(Supplier<String> diagnostics) {
        this.diagnostics = diagnostics;
    }

    /** Lets the next test run even if an earlier one has failed. */
    void resume() {
        failed = false;
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        assumeFalse(failed, "An earlier step failed");
        long start = System.nanoTime();
        try {
            invocation.proceed();
        } catch (Exception | AssertionError e) {
            failed = true;
            System.out.println(context.getDisplayName() + " failed: " + e);
            System.out.println(diagnostics.get());
            throw e;
        } finally {
            System.out.printf(
                    "%5d s  %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start), context.getDisplayName());
        }
    }
}
