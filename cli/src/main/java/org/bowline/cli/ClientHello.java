package org.bowline.cli;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** The first message to the agent. The JSON is built by hand, because loading Jackson would slow down every command. */
final class ClientHello {
    private ClientHello() {}

    static byte[] of(Terminal terminal, int columns, int rows, List<String> command) {
        StringJoiner files = new StringJoiner(",", "{", "}");
        for (Map.Entry<String, File> file : NamedFiles.of(command).entrySet()) {
            files.add(quoted(file.getKey()) + ":" + file.getValue().length());
        }
        StringJoiner words = new StringJoiner(",", "[", "]");
        for (String word : command) {
            words.add(quoted(word));
        }
        String json = "{\"term\":" + quoted(System.getenv().getOrDefault("TERM", ""))
                + ",\"columns\":" + columns + ",\"rows\":" + rows
                + ",\"input\":" + terminal.input + ",\"output\":" + terminal.output
                + ",\"cwd\":" + quoted(System.getProperty("user.dir"))
                + ",\"env\":{\"NO_COLOR\":" + quoted(System.getenv().getOrDefault("NO_COLOR", "")) + "}"
                + ",\"files\":" + files + ",\"command\":" + words + "}";
        return json.getBytes(StandardCharsets.UTF_8);
    }

    private static String quoted(String value) {
        StringBuilder json = new StringBuilder("\"");
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '"' || c == '\\') {
                json.append('\\').append(c);
            } else if (c < ' ') {
                json.append("\\u00").append(c < 16 ? '0' : '1').append(Integer.toHexString(c & 15));
            } else {
                json.append(c);
            }
        }
        return json.append('"').toString();
    }
}
