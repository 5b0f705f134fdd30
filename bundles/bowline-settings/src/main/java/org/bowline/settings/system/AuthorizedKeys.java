package org.bowline.settings.system;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.settings.form.FormValues;

/** Manages a marked block of SSH keys in one user's {@code authorized_keys}. Other lines are left unchanged. */
record AuthorizedKeys(SystemRoot root) implements SystemDriver {
    private static final String BEGIN = "# BEGIN Bowline: the group's keys; changes here are lost";
    private static final String END = "# END Bowline";

    /**
     * Updates the target user first and handles each user independently. That way, a problem with one user's files
     * cannot leave a revoked key in place for another user.
     */
    @Override
    public void apply(FormValues values, boolean force) throws IOException {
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
        for (Account account : accounts) { // the target user may have changed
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
            if (rest.contains(BEGIN)) { // without an end marker, our keys cannot be distinguished from the user's
                throw new IOException(
                        ("In the authorized_keys file of %s, the line \"%s\" is missing after the group's keys."
                                        + " Restore the line, or delete the block")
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

    /** Removes all complete blocks. A block without an end marker is kept, and is never merged with the next block. */
    private static String withoutBlocks(String text) {
        StringBuilder rest = new StringBuilder();
        int begin = -1; // offset of the open block in the result
        for (String line : text.split("(?<=\n)")) {
            String content = line.endsWith("\n") ? line.substring(0, line.length() - 1) : line;
            if (begin >= 0 && content.equals(END)) {
                rest.setLength(begin);
                begin = -1;
                continue;
            }
            if (content.equals(BEGIN)) {
                begin = rest.length();
            } else if (content.startsWith("# BEGIN Bowline") || content.startsWith(END)) {
                begin = -1;
            }
            rest.append(line);
        }
        return rest.toString();
    }
}
