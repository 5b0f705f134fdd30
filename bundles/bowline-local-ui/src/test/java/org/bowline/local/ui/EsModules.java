package org.bowline.local.ui;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts an ES module into a plain script, because HtmlUnit does not support ES modules. The script evaluates to an
 * object containing the module's exports. Only the syntax used by esbuild and the tests is supported: named imports
 * from {@code bowline}, an export list, a default export, and {@code import()} (replaced by {@code htmlunit.js}).
 */
final class EsModules {
    private static final Pattern IMPORT = Pattern.compile("import ?\\{([^}]*)} ?from ?[\"']bowline[\"']");
    private static final Pattern EXPORT = Pattern.compile("export\\{([^}]*)}");
    private static final Pattern RENAMED = Pattern.compile("([\\w$]+) as ([\\w$]+)");

    private EsModules() {}

    static String asScript(String module) {
        String script = replace(module, IMPORT, "var {%s}=window.bowline", "$1:$2");
        script = replace(script, EXPORT, "return {%s}", "$2:$1")
                .replace("export default ", "_exports.default=")
                .replace("import(", "importModule(");
        return "(function(_exports){'use strict';" + script + "\n;return _exports})({})";
    }

    private static String replace(String script, Pattern statement, String format, String renamed) {
        return statement
                .matcher(script)
                .replaceAll(found -> Matcher.quoteReplacement(
                        format.formatted(RENAMED.matcher(found.group(1)).replaceAll(renamed))));
    }
}
