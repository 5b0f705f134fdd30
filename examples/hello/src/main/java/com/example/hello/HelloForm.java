package com.example.hello;

import org.bowline.api.settings.SettingsForm;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Adds a form to the group's settings. */
@Component
public final class HelloForm implements SettingsForm {
    static final String PID = "com.example.hello";

    @ObjectClassDefinition(id = PID, name = "Hello", description = "How hosts greet each other.")
    public @interface Config {
        @AttributeDefinition(name = "Greeting", description = "What a host replies, before its name.", max = "40")
        String greeting() default "hello";
    }

    @Override
    public String pid() {
        return PID;
    }
}
