package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;
import tools.jackson.databind.JsonNode;

/** Backs up a scenario's site, and replaces it with one new host. */
record SiteRestoreSteps(ApplicationScenario test) {
    private Path file(String name) {
        return test.site.lab().directory().resolve(name);
    }

    /** Activates a key, and schedules backups to the disk {@code /opt/usb} of the first running host. */
    void schedule() throws Exception {
        Agent host = test.site.running().get(0);
        assertThat(test.shell(ApplicationScenario.REFUSED, "backup:create -o " + file("site.age")))
                .contains("backup:key");
        test.shell(host, "backup:key >" + file("key"));
        test.shell(0, "backup:key --activate", Files.readString(file("key")));
        test.site.on( // an overlay has its own device number, and needs no loop device
                host,
                "mkdir /opt/usb %1$s; cd %1$s; mkdir lower upper work; ".formatted(file("usb"))
                        + "mount -t overlay -o lowerdir=lower,upperdir=upper,workdir=work usb /opt/usb");
        test.shell(0, "setting:set bowline.backup -y --no-wait directory=/opt/usb host=" + host.name());
    }

    /** Lets the schedule write a backup, and checks that Debian's age decrypts it. */
    void backUp() throws Exception {
        Agent host = test.site.running().get(0);
        schedule();
        KubernetesScenario.eventually(() -> {
            JsonNode status = host.rest().get("/backups/status");
            assertThat(status.path("file").asString()).as("%s", status).isNotEmpty();
            assertThat(status.hasNonNull("verified")).isTrue();
        });
        test.site.on(host, "mv /opt/usb/* " + file("site.age"));
        assertThat(ExternalProgram.run(
                        "bash",
                        "-o",
                        "pipefail",
                        "-c",
                        "age -d -i %s %s | tar -tz".formatted(file("key"), file("site.age"))))
                .contains("etcd.db", "last-pod-address", "snapshots.json", "application-values/key", ".values");
        String backup = file("site.age") + " --key " + file("key");
        assertThat(test.shell(host, "backup verify " + backup)).contains("site backup is intact", "guestbook/");
    }

    /** Returns the Kubernetes CA of the first running host. */
    String authority() throws IOException {
        return test.site.on(test.site.running().get(0), "cat " + KubernetesScenario.CONFIG + "ca.crt");
    }

    /** Switches all hosts off, without wiping them, and returns the new host. */
    Agent restoreOnTheSameSubnet() throws Exception {
        for (Agent agent : test.site.running()) {
            test.site.powerOff(agent);
        }
        Agent fresh = startNewHost();
        fresh.awaitReady();
        test.shell(0, "backup:restore -y %s --key %s".formatted(file("site.age"), file("key")));
        return fresh;
    }

    private Agent startNewHost() throws IOException {
        test.site.beforeFirstStart(agent -> agent.withTimer("leader-lost", Duration.ofSeconds(15)));
        return test.site.startHost("new-1", "");
    }

    /** Restores the backup on another subnet, and returns the new virtual IP. */
    String wipeAndRestore(boolean keepKeys) throws Exception {
        KubernetesSite site = test.site;
        for (Agent agent : site.running()) {
            site.powerOff(agent);
            ExternalProgram.run("rm", "-rf", agent.base().resolve("data").toString());
        }
        Agent fresh = startNewHost();
        site.changeAddress(fresh, site.lab().addressElsewhere(21));
        fresh.awaitReady();
        String virtualIp = site.lab().addressElsewhere(100);
        String restore = "backup:restore -y " + file("site.age");
        assertThat(test.shell(2, restore)).contains("--key");
        assertThat(test.shell(ApplicationScenario.REFUSED, restore + " --key " + file("key")))
                .contains("--virtual-ip");
        site.on(fresh, "head -c 3M %s >%s".formatted(file("site.age"), file("cut.age")));
        assertThat(test.shell(
                        2,
                        "backup:restore --dry-run %s --key %s --virtual-ip %s"
                                .formatted(file("cut.age"), file("key"), virtualIp)))
                .contains("truncated");
        String options = " --key " + file("key") + " --virtual-ip " + virtualIp + (keepKeys ? " --keep-keys" : "");
        assertThat(test.shell(0, restore + options)).contains(keepKeys ? "keeps the keys" : "gets new keys");
        return virtualIp;
    }
}
