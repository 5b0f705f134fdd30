package com.example.hello;

import org.apache.felix.hc.api.HealthCheck;
import org.apache.felix.hc.api.Result;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** A Felix health check that builds on a Bowline check: {@code GET /api/v1/health/checks?tags=example}. */
@Component(property = {"hc.name=hello", "hc.tags=example"})
public final class HelloHealth implements HealthCheck {
    private final HealthCheck files;

    @Activate
    public HelloHealth(@Reference(target = "(hc.name=damaged-files)") HealthCheck files) {
        this.files = files;
    }

    @Override
    public Result execute() {
        return files.execute().isOk()
                ? new Result(Result.Status.OK, "Ready to greet")
                : new Result(Result.Status.WARN, "The greeting may be damaged");
    }
}
