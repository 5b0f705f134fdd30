package org.bowline.rest.http;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** The configuration of this module, with the PID {@code bowline.rest}. */
@ObjectClassDefinition(name = "Bowline REST and sign-in")
public @interface RestSettings {
    /** The port of the Local UI and the REST API. */
    @AttributeDefinition(name = "Port of the Local UI and the REST API", min = "1", max = "65535")
    int port() default 5080;

    /** The address to listen on. */
    @AttributeDefinition(name = "Address to listen on; 0.0.0.0 means all addresses")
    String bind() default "0.0.0.0";

    /** Additional host names that clients may use to reach this host. */
    @AttributeDefinition(name = "Additional names of this host")
    String[] hostNames() default {};

    /** The name of the provisioned admin. */
    @AttributeDefinition(name = "Name of the first admin (if empty, a setup code is required on first run)")
    String adminName() default "";

    /** The hash of the provisioned admin's password. */
    @AttributeDefinition(name = "Password hash of the first admin (Argon2id in PHC format)")
    String adminPasswordHash() default "";

    /** Provisioned API tokens. */
    @AttributeDefinition(name = "API tokens (name, role and hex-encoded SHA-256 hash)")
    String[] apiTokens() default {};
}
