package org.bowline.content;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two hosts that are not linked yet. */
abstract class ContentSiteFixture {
    @TempDir
    Path base;

    Site site;
    Site.Node a;
    Site.Node b;

    @BeforeEach
    void setUp() throws IOException {
        site = new Site(base);
        a = site.host("a");
        b = site.host("b");
    }

    @AfterEach
    void tearDown() throws Exception {
        site.close();
    }
}
