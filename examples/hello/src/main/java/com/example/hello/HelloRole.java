package com.example.hello;

import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.Digest;
import org.osgi.service.component.annotations.Component;

/** A cluster driver that runs no programs. Its nodes only report a greeting. */
@Component
public final class HelloRole implements RoleDriver {
    @Override
    public String name() {
        return "hello";
    }

    @Override
    public String inspect(Optional<Digest> content) {
        return "Hello";
    }

    @Override
    public RoleState reconcile(Assignment desired) {
        return RoleState.running(
                Map.of("greeting", "hello from " + desired.self().name()));
    }

    @Override
    public Optional<Reason> health() {
        return Optional.empty();
    }

    @Override
    public void stop(boolean erase) {
        // there are no programs to stop
    }
}
