package org.bowline.itests.netns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.itests.ExternalProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the package's removal scripts in a mount namespace with its own {@code /etc} and {@code /var/lib}. */
class PurgeNetnsIT {
    private static final String SCRIPT = """
            cd "$1"
            mkdir -p etc/bowline lib/bowline/data/identity lib/bowline/empty
            touch etc/bowline/bowline.yaml lib/bowline/data/identity/host.key lib/bowline/data/file
            ln -s "$1/disk" lib/bowline/link
            mount --bind etc /etc
            mount --bind lib /var/lib
            cd /var/lib/bowline/data
            for name in plain "$(printf 'a 1[b]*\\\\\\tc')"; do
                mkdir "$name"
                mount --bind "$1/disk" "$name"
            done
            mount --bind "$1/disk/precious" file
            cd /
            sh "$2" purge
            """;

    /** Prints the exit code of prerm with a running daemon, with only a mount, and with neither. Then purges. */
    private static final String KUBERNETES = """
            cd "$1"
            mkdir -p etc run lib/bowline-volumes lib/bowline/data/kubernetes/rootfs
            touch lib/bowline-volumes/precious lib/bowline/data/kubernetes/node
            mount --bind etc /etc
            mount --bind run /run
            mount --bind lib /var/lib
            state=/var/lib/bowline/data/kubernetes
            control=$2
            remove() { sh "$control/prerm" remove 2>/dev/null && echo 0 || echo $?; }
            cp /bin/sh $state/kubelet
            $state/kubelet -c 'sh "$0/prerm" remove 2>/dev/null; echo $?' "$control"
            mount -t tmpfs none $state/rootfs
            remove
            umount $state/rootfs
            remove
            sh "$control/postrm" purge 2>/dev/null
            """;

    @Test
    void removalIsRefusedWhileKubernetesRunsAndPurgeKeepsItsVolumes(@TempDir Path folder) throws IOException {
        String control = Path.of("../karaf-assembly/src/main/deb/control")
                .toAbsolutePath()
                .toString();

        // The script must not see the daemons of a lab that is running on this machine.
        String codes = ExternalProgram.run(
                "unshare",
                "--pid",
                "--fork",
                "--mount-proc",
                "sh",
                "-ec",
                KUBERNETES,
                "sh",
                folder.toString(),
                control);

        assertThat(codes.lines()).containsExactly("1", "1", "0");
        assertThat(folder.resolve("lib/bowline")).doesNotExist();
        assertThat(folder.resolve("lib/bowline-volumes/precious")).exists();
    }

    @Test
    void purgeSkipsBindMountsFromTheSameDisk(@TempDir Path folder) throws IOException {
        Path precious =
                Files.writeString(Files.createDirectory(folder.resolve("disk")).resolve("precious"), "kept");
        Path postrm = Path.of("../karaf-assembly/src/main/deb/control/postrm").toAbsolutePath();

        ExternalProgram.run("unshare", "--mount", "sh", "-ec", SCRIPT, "sh", folder.toString(), postrm.toString());

        assertThat(precious).hasContent("kept");
        assertThat(folder.resolve("etc")).isEmptyDirectory();
        assertThat(folder.resolve("lib/bowline").toFile().list()).containsExactly("data");
        assertThat(folder.resolve("lib/bowline/data").toFile().list())
                .containsExactlyInAnyOrder("plain", "a 1[b]*\\\tc", "file");
    }
}
