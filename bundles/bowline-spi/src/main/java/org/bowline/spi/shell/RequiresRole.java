package org.bowline.spi.shell;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.bowline.spi.rest.Role;

/**
 * The role that an API token needs to run a command with {@code bowline --host}. Use the role of the equivalent REST
 * route. A command without this annotation requires the admin role. The annotation is not inherited by subclasses.
 *
 * <p>If an option needs a higher role, check it with {@link BowlineCommand#require}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RequiresRole {
    /** The lowest role that may run the command. */
    Role value();
}
