package org.bowline.rest.auth;

import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.LinkParticipant;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Describes how linking affects users. A joining host contributes no users to the group. The users of its current group
 * are replaced by the new group's users, so they are listed in the link preview.
 */
@Component
public final class UsersLinkParticipant implements LinkParticipant {
    private final AccessControl access;

    @Activate
    public UsersLinkParticipant(@Reference AccessControl access) {
        this.access = access;
    }

    @Override
    public String module() {
        return "users";
    }

    @Override
    public List<String> contributions() {
        return List.of();
    }

    @Override
    public List<String> overridden() {
        return access.groupUsers.copy().users().stream()
                .map(user -> "User of the site: " + user.name())
                .toList();
    }

    @Override
    public void accept(HostId host, byte[] offer, Actor actor) {
        // a joining host contributes no users
    }
}
