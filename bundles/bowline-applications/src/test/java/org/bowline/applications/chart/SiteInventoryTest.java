package org.bowline.applications.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import org.bowline.api.content.Digest;
import org.bowline.applications.Fixtures;
import org.bowline.applications.TestContent;
import org.bowline.base.application.Inventory;
import org.junit.jupiter.api.Test;

class SiteInventoryTest {
    @Test
    void packCanReadTheInventoryAndFindsEachBlobInTheNewestArchiveThatHasIt() throws IOException {
        TestContent content = new TestContent(); // each archive has all blobs
        Digest blob = content.addPackage("1.0.0");
        content.addPackage("2.0.0");
        ByteArrayOutputStream file = new ByteArrayOutputStream();

        SiteInventory.write(content, file);

        Inventory inventory = new Inventory();
        inventory.read(new BufferedReader(new StringReader(file.toString(StandardCharsets.UTF_8))));
        assertThat(inventory.baseOf(blob)).contains("shop-2.0.0.tar");
        assertThat(inventory.baseOf(Fixtures.digest(7))).isEmpty();
    }
}
