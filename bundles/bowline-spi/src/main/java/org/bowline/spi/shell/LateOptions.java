package org.bowline.spi.shell;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Option;
import org.jspecify.annotations.Nullable;

/**
 * Takes options that stand behind an argument, as people type them: {@code link:unlink beta -y}. Karaf reads options
 * only before the first argument and hands over the rest as arguments.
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
     * Moves the options from the command's multi-valued argument to their fields, and leaves that argument not null.
     */
    static void apply(Object command) throws UsageException, IllegalAccessException {
        LateOptions options = new LateOptions(command);
        for (Field field : options.fields) {
            if (field.isAnnotationPresent(Argument.class) && field.getType() == List.class) {
                field.setAccessible(true);
                field.set(command, field.get(command) instanceof List<?> words ? options.take(words) : List.of());
            }
        }
    }

    private List<Object> take(List<?> words) throws UsageException, IllegalAccessException {
        List<Object> arguments = new ArrayList<>();
        for (Iterator<?> left = words.iterator(); left.hasNext(); ) {
            Object word = left.next();
            if (word instanceof String text && text.startsWith("-") && text.length() > 1) {
                set(text.split("=", 2), left);
            } else {
                arguments.add(word);
            }
        }
        return arguments;
    }

    /** @param option its name, and its value if that was given with an equals sign */
    private void set(String[] option, Iterator<?> left) throws UsageException, IllegalAccessException {
        Field field = fields.stream()
                .filter(one -> isCalled(one.getAnnotation(Option.class), option[0]))
                .findFirst()
                .orElseThrow(() -> new UsageException("Undefined option: " + option[0] + ". Try --help."));
        field.setAccessible(true);
        if (field.getType() == boolean.class) {
            field.setBoolean(command, option.length == 1 || Boolean.parseBoolean(option[1]));
            return;
        }
        if (option.length == 1 && !left.hasNext()) {
            throw new UsageException("Missing value for option " + option[0]);
        }
        Object value = option.length == 1 ? left.next() : option[1];
        if (field.getType() == List.class) {
            List<Object> all = new ArrayList<>(field.get(command) instanceof List<?> before ? before : List.of());
            all.add(value);
            value = all;
        }
        field.set(command, value);
    }

    private static boolean isCalled(@Nullable Option option, String name) {
        return option != null
                && (option.name().equals(name) || List.of(option.aliases()).contains(name));
    }
}
