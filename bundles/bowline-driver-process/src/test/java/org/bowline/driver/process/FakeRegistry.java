package org.bowline.driver.process;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.registry.api.ImageRegistry;
import org.bowline.registry.api.ImageRegistry.Mirror;

/** A fake registry that provides only an address. */
record FakeRegistry(String address) implements ImageRegistry {
    @Override
    public View view() {
        return new View(address, Optional.empty(), false, List.of());
    }

    @Override
    public Mirror write(String engine, Actor actor) throws RefusedException {
        throw new RefusedException(Refusal.NOT_FOUND, engine);
    }
}
