package org.bowline.rest.auth;

import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.TokenCheck;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Lets the registry accept the API tokens of REST. */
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
        boolean valid = access.tokens.check(token).isPresent();
        if (!valid) {
            var refused = new RefusedException(Refusal.SIGN_IN_REQUIRED, "The API token is unknown or has expired");
            records.refusedAnonymous("session.refused", "", refused, source);
        }
        return valid;
    }
}
