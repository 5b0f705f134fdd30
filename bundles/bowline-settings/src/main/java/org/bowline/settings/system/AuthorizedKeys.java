package org.bowline.settings.system;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.settings.form.FormValues;

/** SSH keys, as a block of their own in the {@code authorized_keys} of one user. All other lines stay as they are. */
record AuthorizedKeys(SystemRoot root) implements SystemDriver {
    private static final String BEGIN = "# BEGIN Bowline: the group's keys; changes here are lost";
    private static final String END = "# END Bowline";

    /**
     * Who gets the keys comes first: nobody else's files may keep an old key in force there. Nor do those of one user
     * keep it in force at another's.
     */
    @Override
    public void apply(FormValues values, boolean again) throws IOException {
        List<String> keys = values.all("keys");
        String user = values.one("user");
        List<Account> accounts = Account.all(root);
        Optional<Account> target = accounts.stream()
                .filter(account -> !keys.isEmpty() && account.name().equals(user))
                .findFirst();
        List<IOException> failed = new ArrayList<>();
        if (target.isPresent()) {
            String block = keys.stream().map(key -> key + "\n").collect(Collectors.joining());
            replace(target.get(), BEGIN + "\n" + block + END + "\n", failed);
        }
        String home = target.map(Account::home).orElse("");
        for (Account account : accounts) { // it may have been another user before
            if (!account.home().equals(home) && SshFolder.isPlain(root.of(account.home()))) {
                replace(account, "", failed);
            }
        }
        if (!keys.isEmpty() && target.isEmpty()) {
            throw new IOException("This host has no user " + user);
        }
        if (!failed.isEmpty()) {
            IOException first = failed.get(0);
            failed.stream().skip(1).forEach(first::addSuppressed);
            throw first;
        }
    }

    private void replace(Account account, String block, List<IOException> failed) {
        try (SshFolder folder = SshFolder.open(root.of(account.home()), account)) {
            String before = folder.read();
            String rest = withoutBlocks(before);
            if (rest.contains(BEGIN)) { // whose keys follow, nobody can tell
                throw new IOException(
                        "In the authorized_keys of %s the line \"%s\" is missing below the group's keys: put it back, or delete the block"
                                .formatted(account.name(), END));
            }
            String gap = rest.isEmpty() || rest.endsWith("\n") ? "" : "\n";
            String after = block.isEmpty() ? rest : rest + gap + block;
            if (!after.equals(before)) {
                folder.write(after);
            }
        } catch (IOException e) {
            failed.add(e);
        }
    }

    /** A block without its last line stays: it never reaches into another one. */
    private static String withoutBlocks(String text) {
        StringBuilder rest = new StringBuilder();
        int begin = -1; // of the block that is open, in the rest
        for (String line : text.split("(?<=\n)")) {
            String said = line.endsWith("\n") ? line.substring(0, line.length() - 1) : line;
            if (begin >= 0 && said.equals(END)) {
                rest.setLength(begin);
                begin = -1;
                continue;
            }
            if (said.equals(BEGIN)) {
                begin = rest.length();
            } else if (said.startsWith("# BEGIN Bowline") || said.startsWith(END)) {
                begin = -1;
            }
            rest.append(line);
        }
        return rest.toString();
    }
}
