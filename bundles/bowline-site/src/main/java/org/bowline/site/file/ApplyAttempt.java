package org.bowline.site.file;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * One attempt to apply a site package.
 *
 * @param contents a hash of the site file and its parts. It is the same for a complete package and for an update
 * @param signers the ids of the keys that signed the package
 * @param operation its id under {@code /operations}
 * @param by the user who confirmed the plan
 * @param since when it began, by the clock of the host that received the request
 * @param failure why it has failed; otherwise empty
 */
public record ApplyAttempt(
        String name,
        long version,
        String contents,
        List<String> signers,
        String operation,
        String by,
        Instant since,
        Result result,
        String failure) {
    /** How far an attempt has come. */
    public enum Result {
        @JsonProperty("running")
        RUNNING,
        @JsonProperty("completed")
        COMPLETED,
        @JsonProperty("failed")
        FAILED
    }

    public ApplyAttempt {
        signers = List.copyOf(signers);
    }

    /** Returns a text such as {@code ferry 3}. */
    public String title() {
        return name + " " + version;
    }

    /** Returns the attempt after it has ended. The reason is empty if it has succeeded. */
    public ApplyAttempt ended(String reason) {
        Result next = reason.isEmpty() ? Result.COMPLETED : Result.FAILED;
        return new ApplyAttempt(name, version, contents, signers, operation, by, since, next, reason);
    }
}
