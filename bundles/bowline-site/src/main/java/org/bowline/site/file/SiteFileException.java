package org.bowline.site.file;

/** An error at one place in a site file. */
public final class SiteFileException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String pointer;

    /** @param pointer a JSON pointer to the value that is wrong */
    public SiteFileException(String pointer, String problem) {
        super(problem);
        this.pointer = pointer;
    }

    /** Returns a JSON pointer to the value that is wrong. */
    public String pointer() {
        return pointer;
    }
}
