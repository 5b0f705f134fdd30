package org.bowline.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BackupSchedulerTest {
    @Test
    void suggestsOnlyWritableDisksThatWereMountedForData() {
        assertThat(BackupScheduler.candidates("""
                        /dev/sda1 / ext4 rw,relatime 0 0
                        /dev/sda2 /home ext4 rw,relatime 0 0
                        /dev/sda3 /mnt-old ext4 rw 0 0
                        /dev/sr0 /media/cdrom iso9660 ro 0 0
                        tmpfs /mnt/scratch tmpfs rw 0 0
                        nas:/backups /mnt/nas nfs4 rw,vers=4.2 0 0
                        /dev/sdb1 /media/My\\040Disk exfat rw 0 0
                        """)).containsExactly("/media/My Disk", "/mnt/nas");
    }
}
