package org.bowline.base.libc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class CLibraryTest {
    @Test
    void aSuccessfulCallReturnsItsResult() throws IOException {
        assertThat(CLibrary.check(CLibrary.callInt("getpid"), "get the pid"))
                .isEqualTo(ProcessHandle.current().pid());
    }

    @Test
    void aFailedCallNamesTheActionAndTheError() {
        String badDescriptor = CLibrary.strerror(9); // EBADF

        assertThatIOException()
                .isThrownBy(() -> CLibrary.check(CLibrary.callInt("close", -1), "close the socket"))
                .withMessage("cannot close the socket: " + badDescriptor);
    }
}
