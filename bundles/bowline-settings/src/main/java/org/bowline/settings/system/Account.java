package org.bowline.settings.system;

import java.io.IOException;
import java.util.List;

/**
 * An operating system user from {@code /etc/passwd}.
 *
 * @param owner the numeric user id
 * @param group the numeric id of the primary group
 */
record Account(String name, String owner, String group, String home) {
    static List<Account> all(SystemRoot root) throws IOException {
        return root.read("/etc/passwd")
                .lines()
                .map(line -> line.split(":", -1))
                .filter(parts -> parts.length == 7 && parts[5].startsWith("/"))
                .map(parts -> new Account(parts[0], parts[2], parts[3], parts[5]))
                .toList();
    }
}
