package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Member;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostFacts;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.LogEntry;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetAsideStorageTest {
    private final TestIdentity identity = new TestIdentity();

    @TempDir
    Path directory;

    private SetAsideStorage disk() {
        return new SetAsideStorage(directory.resolve("aside"));
    }

    private CurrentGroup keepOne(SetAsideStorage storage) throws IOException {
        CurrentGroup from = CurrentGroup.founded(new Member(identity.id(), identity.key(), facts(), 0));
        LogEntry entry = new LogEntry(
                Actor.SYSTEM,
                identity.id(),
                Instant.EPOCH,
                List.of(new Change.Put("notes", "alone", new byte[] {'1'})),
                List.of());
        GroupState state = GroupState.EMPTY.apply(entry).orElseThrow();
        Takeover by = new Takeover(
                CurrentGroup.newId(), 2, identity.id(), List.of(new Takeover.Ancestor(from.group(), 1, 1)), new byte[] {
                    0
                });
        storage.keep(from, state, 0, by);
        return from;
    }

    private HostFacts facts() {
        return TestHost.linkable("a", directory).facts();
    }

    @Test
    void theListReflectsAddedAndDroppedChanges() throws IOException {
        SetAsideStorage storage = disk();
        assertThat(storage.all()).isEmpty();

        CurrentGroup first = keepOne(storage);
        assertThat(storage.all()).extracting(SetAsideChanges::id).containsExactly(first.group());
        CurrentGroup second = keepOne(storage);
        assertThat(storage.all())
                .extracting(SetAsideChanges::id)
                .containsExactlyInAnyOrder(first.group(), second.group());

        storage.drop(first.group());
        assertThat(storage.all()).extracting(SetAsideChanges::id).containsExactly(second.group());
        assertThat(disk().all()).extracting(SetAsideChanges::id).containsExactly(second.group());
    }

    @Test
    void readsTheDiskOnlyOnce() throws IOException {
        SetAsideStorage storage = disk();
        keepOne(storage);

        assertThat(storage.all()).isSameAs(storage.all());
    }

    @Test
    void anUnreadableFileIsStillListed() throws IOException {
        SetAsideStorage storage = disk();
        CurrentGroup kept = keepOne(storage);
        Path file = directory.resolve("aside").resolve(kept.group() + ".json");
        byte[] content = Files.readAllBytes(file);
        Path copy = file.resolveSibling(file.getFileName() + ".copy");
        Files.writeString(file, "{");
        Files.writeString(copy, "{");

        assertThat(storage.all()).extracting(SetAsideChanges::id).containsExactly(kept.group());
        assertThat(storage.all().get(0).items()).isEmpty();
        Files.write(file, content);
        assertThat(storage.all().get(0).items()).isNotEmpty();

        Files.writeString(file, "null");
        Files.writeString(copy, "null");
        storage.drop("aaaaaaaaaaaaaaaa"); // invalidates the cache
        assertThat(storage.all()).extracting(SetAsideChanges::id).containsExactly(kept.group());
        storage.drop(kept.group());
        assertThat(storage.all()).isEmpty();
    }

    @Test
    void anUnreadableDirectoryIsAnError() throws IOException {
        Files.writeString(directory.resolve("aside"), "a file in its place");

        assertThatThrownBy(() -> disk().all()).isInstanceOf(UncheckedIOException.class);
    }
}
