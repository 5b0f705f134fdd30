package org.bowline.rest.auth;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.audit.Audit;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Passwords;
import org.bowline.api.rest.Accounts;
import org.bowline.rest.http.JettyTuning;
import org.bowline.rest.http.RestSettings;
import org.bowline.rest.http.ServerKeys;

/** An {@link AccessControl} with a manual clock and trivial password hashing. */
public final class TestAccess implements Passwords {
    private final AtomicLong nanos = new AtomicLong(1_000_000_000L);
    public final AtomicInteger checks = new AtomicInteger();
    public final AccessControl access;
    public final Accounts accounts;
    public final AuditedCertificate certificate;
    public final SignInBanner banner = new SignInBanner();

    public final SignInAudit records = new SignInAudit(new ManualClock());

    public TestAccess(Host host, Identity identity, RestSettings settings, Audit audit) throws IOException {
        ServerKeys keys = new ServerKeys(host, identity, new JettyTuning());
        certificate = new AuditedCertificate(keys, records, host.data().resolve("tls"));
        access = new AccessControl(host, identity, this, keys, settings, new ManualClock(), nanos::get);
        accounts = new AuditedAccounts(access, records);
        records.audits = List.of(audit);
    }

    /** Sets the group's sign-in banner. */
    public void banner(String text) {
        banner.change(new SignInBanner.Config() {
            @Override
            public String text() {
                return text;
            }

            @Override
            public Class<? extends Annotation> annotationType() {
                return SignInBanner.Config.class;
            }
        });
    }

    /** Sets the available audit services. Pass no arguments to simulate a stopped audit module. */
    public void audits(Audit... available) {
        records.audits = List.of(available);
    }

    /** Advances the clock. */
    public void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Override
    public String hash(char[] password) {
        return "hash of " + new String(password);
    }

    @Override
    public boolean matches(char[] password, String hash) {
        checks.incrementAndGet();
        return hash.equals(hash(password));
    }

    private final class ManualClock extends Clock {
        @Override
        public Instant instant() {
            return Instant.EPOCH.plusNanos(nanos.get());
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}
