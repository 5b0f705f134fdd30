package org.bowline.audit;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Retention limits for this host's audit log. The configuration has the PID {@value #PID} and is optional. */
@ObjectClassDefinition(name = "Bowline audit", description = "Retention limits for this host's audit log")
public @interface AuditSettings {
    String PID = "bowline.audit";

    @AttributeDefinition(name = "Maximum file size (bytes)", min = "65536")
    long file_bytes() default 8 << 20;

    @AttributeDefinition(
            name = "Number of files to keep",
            description = "When the log is rotated, the oldest file is deleted and the deletion is logged.",
            min = "2")
    int files() default 16;
}
