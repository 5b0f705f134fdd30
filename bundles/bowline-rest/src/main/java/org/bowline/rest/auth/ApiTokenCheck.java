package org.bowline.rest.auth;

import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.TokenCheck;
import org.bowline.spi.rest.Role;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Lets the registry authenticate clients with the API tokens of the REST API. */
@Component
public final class ApiTokenCheck implements TokenCheck {

    private final AccessControl access;
    private final SignInAudit records;

    @Activate
    public ApiTokenCheck(@Reference AccessControl access, @Reference SignInAudit records) {
        this.access = access;
        this.records = records;
    }

    @Override
    public boolean isValid(String token, String source) {
        try {
            ApiTokens.ApiToken found = access.tokens.check(token);
            if (!found.role().covers(Role.PULL)) {
                String detail = "The API token %s has the %s role, which cannot pull images";
                throw new RefusedException(
                        Refusal.FORBIDDEN,
                        detail.formatted(found.name(), found.role().label()));
            }
            return true;
        } catch (RefusedException e) {
            records.refusedAnonymous("session.refused", "", e, source);
            return false;
        }
    }
}
