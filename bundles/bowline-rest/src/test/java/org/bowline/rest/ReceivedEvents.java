package org.bowline.rest;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.spi.rest.ApiJson;

/** What a page was told so far, line by line. */
class ReceivedEvents {
    final List<String> lines = new CopyOnWriteArrayList<>();

    /** The id of the newest event. */
    String seen() {
        return lines.stream()
                .filter(line -> line.startsWith("id: "))
                .reduce((first, second) -> second)
                .orElseThrow()
                .substring("id: ".length());
    }

    List<String> subjects() {
        return lines.stream()
                .filter(line -> line.startsWith("event: "))
                .map(line -> line.substring("event: ".length()))
                .toList();
    }

    long events(String subject) {
        return lines.stream().filter(("event: " + subject)::equals).count();
    }

    /** The newest value of a subject, once it was told. */
    JsonNode newest(String subject) throws Exception {
        await().until(() -> events(subject) > 0);
        int at = lines.lastIndexOf("event: " + subject);
        await().until(() -> at + 1 < lines.size());
        JsonNode value = ApiJson.MAPPER.readTree(lines.get(at + 1).substring("data: ".length()));
        Contract.checkEvent(subject, value);
        return value;
    }
}
