package org.bowline.base.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BindingsTest {
    private final Bindings bindings = new Bindings();
    private final Object reference = new Object();
    private final List<String> calls = new ArrayList<>();

    private void bind() {
        bindings.bind(reference, () -> calls.add("add"), () -> calls.add("remove"));
    }

    @Test
    void aServiceThatIsBoundTwiceIsAddedOnce() {
        bind();
        bind();
        bindings.unbind(reference);

        assertThat(calls).containsExactly("add", "remove");
    }

    @Test
    void aServiceThatHasBeenUnboundIsNotAdded() {
        bindings.unbind(reference);
        bind();

        assertThat(calls).isEmpty();
    }

    @Test
    void aServiceThatIsUnboundWhileItIsAddedIsRemovedAfterwards() {
        Runnable add = () -> {
            bindings.unbind(reference);
            calls.add("add");
        };

        bindings.bind(reference, add, () -> calls.add("remove"));

        assertThat(calls).containsExactly("add", "remove");
    }

    @Test
    void aServiceThatWasAddedOnlyInPartIsRemoved() {
        Runnable add = () -> {
            throw new IllegalStateException();
        };
        assertThatIllegalStateException().isThrownBy(() -> bindings.bind(reference, add, () -> calls.add("remove")));

        bindings.unbind(reference);

        assertThat(calls).containsExactly("remove");
    }
}
