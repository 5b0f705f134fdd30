package org.bowline.driver.process.provider;

import java.io.IOException;
import java.io.InputStream;
import org.bowline.api.content.Kind;
import org.bowline.api.content.UploadValidator;
import org.osgi.service.component.annotations.Component;

/** Rejects invalid provider uploads before they are added to the catalog. */
@Component
public final class ProviderValidator implements UploadValidator {
    @Override
    public Kind kind() {
        return Kind.PROVIDER;
    }

    @Override
    public void validate(InputStream content) throws IOException {
        ProviderStore.read(content);
    }
}
