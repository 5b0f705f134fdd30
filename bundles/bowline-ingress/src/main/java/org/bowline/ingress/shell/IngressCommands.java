package org.bowline.ingress.shell;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.ingress.Certificate;
import org.bowline.ingress.IngressStatus;
import org.bowline.ingress.Ingresses;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.UsageException;

/** The {@code ingress:*} commands. The domain and the other options are in the setting {@code bowline.ingress}. */
public final class IngressCommands {
    private IngressCommands() {}

    /** {@code ingress:status} */
    @Service
    @RequiresRole(Role.VIEWER)
    @Command(
            scope = "ingress",
            name = "status",
            description =
                    "Shows the applications' host names and certificates. Exits with code 9 if there is a problem.")
    @Examples("ingress:status")
    public static final class ShowStatus extends ListingCommand {
        private static final Table<IngressStatus.Host> HOSTS = new Table<IngressStatus.Host>()
                .column("name", IngressStatus.Host::name)
                .column("ingress", IngressStatus.Host::ingress)
                .column("certificate", IngressStatus.Host::certificate)
                .column("expires", host -> host.expires().map(ShowStatus::day).orElse(""));

        @Override
        protected int run(CommandOutput out) throws Exception {
            IngressStatus status = service(Ingresses.class).status();
            if (isHumanReadable()) {
                printSummary(out, status);
            }
            print(
                    out,
                    status,
                    HOSTS,
                    status.hosts(),
                    status.enabled() ? "No application has an Ingress with a host name." : "Ingress is switched off.");
            if (isHumanReadable()) {
                status.certificates()
                        .forEach(one -> out.line(
                                "Installed certificate %s: %s, until %s",
                                one.id(), String.join(", ", one.hosts()), day(one.notAfter())));
            }
            return status.problems().isEmpty() ? OK : PARTIAL_FAILURE;
        }

        private static void printSummary(CommandOutput out, IngressStatus status) {
            status.problems()
                    .forEach(problem -> out.line("- %s", CommandOutput.sentence(problem.detail(), problem.fix())));
            if (status.starting()) {
                out.line("Traefik is starting.");
            }
            out.line("Domain: %s", status.domain());
            if (!status.addresses().isEmpty()) {
                String opens = status.hosts().stream()
                        .filter(IngressStatus.Host::atAddress)
                        .map(host -> ", which opens " + host.name())
                        .findFirst()
                        .orElse("");
                out.line("Address: %s%s", String.join(", ", status.addresses()), opens);
            }
            out.line(
                    "Name server: %s",
                    status.nameServers().isEmpty() ? "off" : String.join(", ", status.nameServers()));
            out.line("SHA-256 of the CA: %s", status.caFingerprint());
            out.line("");
        }

        private static String day(Instant time) {
            return LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
        }
    }

    /** {@code ingress:certificate} */
    @Service
    @RequiresRole(Role.VIEWER)
    @Command(
            scope = "ingress",
            name = "certificate",
            description = "Prints the site's CA for users' browsers, or installs or removes your own certificate."
                    + " Changes require the deployer role.")
    @Examples({
        "ingress:certificate --ca > site-ca.pem",
        "ingress:certificate @chain.pem @key.pem",
        "ingress:certificate --remove ID"
    })
    public static final class CertificateCommand extends BowlineCommand {
        private static final int MAX_FILE = 65 << 10; // bytes; more than is accepted

        @Argument(
                name = "files",
                multiValued = true,
                description = "PEM files with the certificate, its chain and its private key.")
        List<String> files = List.of();

        @Option(name = "--ca", description = "Prints the certificate of the site's CA.")
        boolean authority;

        @Option(name = "--remove", description = "Removes the certificate with this id, from ingress:status.")
        String remove = "";

        @Override
        protected int run(CommandOutput out) throws Exception {
            if (Stream.of(authority, !remove.isEmpty(), !files.isEmpty())
                            .filter(given -> given)
                            .count()
                    != 1) {
                throw new UsageException("Specify either --ca, --remove ID, or PEM files such as @chain.pem @key.pem.");
            }
            if (authority) {
                service(Ingresses.class).authority().lines().forEach(out::line);
                return OK;
            }
            require(Role.DEPLOYER);
            if (files.isEmpty()) {
                service(Ingresses.class).remove(remove, out.actor());
                out.line("The certificate %s has been removed.", remove);
            } else {
                install(out);
            }
            return OK;
        }

        private void install(CommandOutput out) throws Exception {
            StringBuilder pem = new StringBuilder();
            for (String file : files) {
                try (InputStream in = open(file)) {
                    pem.append(new String(in.readNBytes(MAX_FILE), StandardCharsets.ISO_8859_1))
                            .append('\n');
                }
            }
            Certificate installed = service(Ingresses.class).install(pem.toString(), out.actor());
            out.line("Installed the certificate %s for %s.", installed.id(), String.join(", ", installed.hosts()));
        }
    }
}
