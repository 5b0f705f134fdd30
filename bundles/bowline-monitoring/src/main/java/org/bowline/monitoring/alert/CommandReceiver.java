package org.bowline.monitoring.alert;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.bowline.base.connection.ConnectionDeadlines;
import org.bowline.base.json.Json;
import org.bowline.base.process.HostManagement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a program for each message, with no shell and no arguments.
 *
 * @param allowed whether this host's local configuration permits running programs named in the group's settings
 */
record CommandReceiver(String program, boolean allowed, Duration limit, ConnectionDeadlines deadlines)
        implements AlertReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(CommandReceiver.class);
    private static final int MAX_TEXT = 20_000; // characters; an environment variable is limited to 128 KiB

    @Override
    public String name() {
        return "command";
    }

    @Override
    public void deliver(AlertMessage message) throws IOException {
        if (!allowed) {
            throw new IOException("system.apply is off on " + message.host() + ". " + HostManagement.FIX);
        }
        ProcessBuilder builder =
                new ProcessBuilder(program).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        String text = message.text();
        builder.environment().put("BOWLINE_ALERT_TEXT", text.substring(0, Math.min(text.length(), MAX_TEXT)));
        Process process = builder.start();
        try (ConnectionDeadlines.Deadline deadline = deadlines.closeAfter(limit, () -> kill(process))) {
            feed(process, Json.bytes(message));
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS) || deadline.expired()) {
                throw new IOException(program + " did not finish within " + limit.toSeconds() + " s");
            }
            if (process.exitValue() != 0) {
                throw new IOException(program + " failed with exit code " + process.exitValue());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(program + " was interrupted");
        } finally {
            kill(process);
        }
    }

    private void feed(Process process, byte[] json) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(json);
        } catch (IOException e) {
            LOG.debug("{} did not read its input; relying on its exit code", program, e);
        }
    }

    private static void kill(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
