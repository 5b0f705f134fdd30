package org.bowline.spi.shell;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Option;
import org.jspecify.annotations.Nullable;

/**
 * Parses options that follow an argument, as in {@code link:unlink beta -y}. Karaf parses options only up to the first
 * argument, and treats the remaining words as arguments.
 */
final class LateOptions {
    private final Object command;
    private final List<Field> fields = new ArrayList<>();

    private LateOptions(Object command) {
        this.command = command;
        for (Class<?> type = command.getClass(); type != Object.class; type = type.getSuperclass()) {
            fields.addAll(List.of(type.getDeclaredFields()));
        }
    }

    /**
     * Moves options from the command's multi-valued argument to the corresponding fields. The argument is never null
     * afterwards.
     */
    static void apply(Object command) throws UsageException, IllegalAccessException {
        LateOptions options = new LateOptions(command);
        for (Field field : options.fields) {
            if (field.isAnnotationPresent(Argument.class) && field.getType() == List.class) {
                field.setAccessible(true);
                field.set(
                        command,
                        field.get(command) instanceof List<?> words ? options.extractOptions(words) : List.of());
            }
        }
    }

    private List<Object> extractOptions(List<?> words) throws UsageException, IllegalAccessException {
        List<Object> arguments = new ArrayList<>();
        for (Iterator<?> remaining = words.iterator(); remaining.hasNext(); ) {
            Object word = remaining.next();
            if (word instanceof String text && text.startsWith("-") && text.length() > 1) {
                set(text.split("=", 2), remaining);
            } else {
                arguments.add(word);
            }
        }
        return arguments;
    }

    /** @param option the option name, followed by its value if it was written as {@code name=value} */
    private void set(String[] option, Iterator<?> remaining) throws UsageException, IllegalAccessException {
        Field field = fields.stream()
                .filter(one -> hasName(one.getAnnotation(Option.class), option[0]))
                .findFirst()
                .orElseThrow(() -> new UsageException("Undefined option: " + option[0] + ". See --help."));
        field.setAccessible(true);
        if (field.getType() == boolean.class) {
            field.setBoolean(command, option.length == 1 || Boolean.parseBoolean(option[1]));
            return;
        }
        if (option.length == 1 && !remaining.hasNext()) {
            throw new UsageException("Missing value for option " + option[0]);
        }
        Object value = option.length == 1 ? remaining.next() : option[1];
        if (field.getType() == List.class) {
            List<Object> all = new ArrayList<>(field.get(command) instanceof List<?> before ? before : List.of());
            all.add(value);
            value = all;
        }
        field.set(command, value);
    }

    private static boolean hasName(@Nullable Option option, String name) {
        return option != null
                && (option.name().equals(name) || List.of(option.aliases()).contains(name));
    }
}
