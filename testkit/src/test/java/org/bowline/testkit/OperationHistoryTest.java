package org.bowline.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bowline.testkit.OperationHistory.Operation;
import org.junit.jupiter.api.Test;

class OperationHistoryTest {
    private static Operation<String> write(String value, long begin, long end) {
        return new Operation<>("write", SharedRegister.write(value), begin, end);
    }

    private static Operation<String> read(String value, long begin, long end) {
        return new Operation<>("read", SharedRegister.read(value), begin, end);
    }

    private static boolean fits(List<Operation<String>> operations) {
        OperationHistory<String> history = new OperationHistory<>();
        operations.forEach(history::add);
        return history.isLinearizable(SharedRegister.NOTHING);
    }

    @Test
    void concurrentOperationsMayApplyInAnyOrder() {
        assertThat(fits(List.of(write("a", 1, 9), read("a", 2, 3)))).isTrue();
        assertThat(fits(List.of(write("a", 1, 9), read("", 2, 3)))).isTrue();
    }

    @Test
    void findsAStaleRead() {
        assertThat(fits(List.of(write("a", 1, 2), write("b", 3, 4), read("b", 5, 6))))
                .isTrue();
        assertThat(fits(List.of(write("a", 1, 2), write("b", 3, 4), read("a", 5, 6))))
                .isFalse();
    }

    @Test
    void findsALostWrite() {
        Operation<String> swap = new Operation<>("swap", SharedRegister.swap("a", "b"), 3, 4);
        Operation<String> again = new Operation<>("swap", SharedRegister.swap("a", "c"), 5, 6);

        assertThat(fits(List.of(write("a", 1, 2), swap))).isTrue();
        assertThat(fits(List.of(write("a", 1, 2), swap, again))).isFalse();
    }

    @Test
    void findsARefusalWithoutACause() {
        Operation<String> refused = new Operation<>("refused", SharedRegister.refused("a"), 3, 4);

        assertThat(fits(List.of(write("b", 1, 2), refused))).isTrue();
        assertThat(fits(List.of(write("a", 1, 2), refused))).isFalse();
    }

    @Test
    void anOperationWithAnUnknownOutcomeMayApplyLaterOrNever() {
        Operation<String> first = write("a", 1, 2);
        Operation<String> unknown = write("b", 3, Long.MAX_VALUE);

        assertThat(fits(List.of(first, unknown, read("a", 5, 6)))).isTrue();
        assertThat(fits(List.of(first, unknown, read("a", 5, 6), read("b", 7, 8))))
                .isTrue();
        assertThat(fits(List.of(first, unknown, read("b", 5, 6), read("a", 7, 8))))
                .isFalse();
    }
}
