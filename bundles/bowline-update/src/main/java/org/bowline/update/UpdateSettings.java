package org.bowline.update;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Timeouts and concurrency for rollouts. The configuration has the PID {@value #PID} and is optional. */
@ObjectClassDefinition(name = "Bowline update", description = "Timeouts and concurrency for rollouts")
public @interface UpdateSettings {
    String PID = "bowline.update";

    @AttributeDefinition(
            name = "Canary period (seconds)",
            description = "How long the canary must stay healthy before other hosts start installing.",
            min = "0")
    int canary_seconds() default 22;

    @AttributeDefinition(
            name = "Stabilisation period (seconds)",
            description = "How long modules and components must keep running to be considered healthy.",
            min = "1")
    int steady_seconds() default 1;

    @AttributeDefinition(name = "Installation timeout (seconds)", min = "1")
    int install_seconds() default 30;

    @AttributeDefinition(
            name = "Health check timeout (seconds)",
            description = "A host rolls back if it does not pass its health check within this time.",
            min = "20")
    int verdict_seconds() default 30;

    @AttributeDefinition(
            name = "Monitoring period (seconds)",
            description = "A host rolls back if a module fails within this time after an installation.",
            min = "1")
    int watch_seconds() default 60;

    @AttributeDefinition(
            name = "Agent trial timeout (seconds)",
            description = "A new agent version is rolled back if it is not healthy within this time of starting.",
            min = "30")
    int trial_seconds() default 90;

    @AttributeDefinition(name = "Maximum concurrent followers", min = "1")
    int at_once() default 8;
}
