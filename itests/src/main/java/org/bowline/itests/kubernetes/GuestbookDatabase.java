package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.itests.ExternalProgram;

/** The example application's PostgreSQL, reached at the virtual IP with this machine's client programs. */
record GuestbookDatabase(KubernetesSite site) {
    static final String CLAIM = "guestbook/data-guestbook-database-0";

    /** Installs the application, and lets the superuser connect from the LAN without a password. */
    void install() throws IOException {
        site.upload(Inputs.application("guestbook-1.0.0.tar"));
        site.complete("/applications?accept=unsigned", Map.of("source", "guestbook"));
        site.kubectl("expose", "-n", "guestbook", "service/guestbook-database", "--name=sql", "--type=LoadBalancer");
        Path policy = Files.writeString(site.lab().directory().resolve("sql.yaml"), """
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: sql, namespace: guestbook}
                spec:
                  podSelector: {matchLabels: {app.kubernetes.io/component: database}}
                  ingress: [{ports: [{port: 5432}]}]
                """);
        site.kubectl("apply", "-f", policy.toString());
        site.kubectl(
                "exec",
                "-n",
                "guestbook",
                "guestbook-database-0",
                "--",
                "sh",
                "-c",
                "echo host all postgres all trust >>/data/postgresql/pg_hba.conf; kill -HUP 1");
        awaitReady();
    }

    void awaitReady() throws IOException {
        ExternalProgram.run(
                command("timeout", "300", "sh", "-c", "until psql -Xqc '' 2>/dev/null; do sleep 0.3; done"));
    }

    List<String> command(String... words) {
        return Stream.concat(
                        Stream.of(
                                "env",
                                "LC_ALL=C",
                                "PGHOST=" + site.virtualIp(),
                                "PGUSER=postgres",
                                "PGCONNECT_TIMEOUT=10"),
                        Stream.of(words))
                .toList();
    }

    /** Returns the rows, with a | between the columns. */
    String sql(String statement) throws IOException {
        return ExternalProgram.capture(command("psql", "-XAtqc", statement)).strip();
    }

    /**
     * Creates pgbench's tables, with 15 MiB for each unit of scale. Its own blank padding would compress to almost
     * nothing.
     */
    void fill(int scale) throws IOException {
        ExternalProgram.capture(command("pgbench", "-iq", "-Idt"));
        sql("""
    INSERT INTO pgbench_branches SELECT i, 0 FROM generate_series(1, %1$d) i;
    INSERT INTO pgbench_tellers SELECT i, 1 + (i - 1) / 10, 0 FROM generate_series(1, %1$d * 10) i;
    INSERT INTO pgbench_accounts SELECT i, 1 + (i - 1) / 100000, 0, md5(i::text) FROM generate_series(1, %1$d * 100000) i""".formatted(scale));
        ExternalProgram.capture(command("pgbench", "-iq", "-Ivp"));
        sql("CHECKPOINT");
    }
}
