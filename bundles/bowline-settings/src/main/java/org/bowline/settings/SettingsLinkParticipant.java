package org.bowline.settings;

import java.util.List;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.LinkParticipant;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Setting.Field;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.api.settings.Settings;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Lists the shared settings that a host loses when it joins a group. They are replaced by the group's settings. */
@Component
public final class SettingsLinkParticipant implements LinkParticipant {
    private final Settings settings;

    @Activate
    public SettingsLinkParticipant(@Reference Settings settings) {
        this.settings = settings;
    }

    @Override
    public String module() {
        return "settings";
    }

    @Override
    public List<String> contributions() {
        return List.of();
    }

    @Override
    public List<String> overridden() {
        return settings.all().stream()
                .filter(setting -> setting.scope() == Scope.GROUP)
                .filter(setting -> setting.fields().stream()
                        .anyMatch(field -> !value(setting, field).equals(field.defaults())))
                .map(SettingsLinkParticipant::summary)
                .toList();
    }

    private static List<String> value(Setting setting, Field field) {
        return setting.values().getOrDefault(field.id(), List.of());
    }

    private static String summary(Setting setting) {
        return setting.fields().stream()
                .filter(field -> !value(setting, field).equals(field.defaults()))
                .flatMap(field -> value(setting, field).stream())
                .map(text -> text.lines().findFirst().orElse(""))
                .collect(Collectors.joining(", ", setting.name() + ": ", ""));
    }

    @Override
    public void accept(HostId host, byte[] offer, Actor actor) {
        // a joining host contributes no settings
    }
}
