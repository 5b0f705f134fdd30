package org.bowline.base.yaml;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Charges a budget for YAML before SnakeYAML builds nodes from it. An alias costs as much as the value that it stands
 * for, because merge keys and conversions copy that value. Refusals are thrown as {@link UncheckedIOException}. Not
 * thread-safe.
 */
final class MeteredParser implements Parser, AutoCloseable {
    /** Bytes for a node with its two marks, and for the JSON node that it is converted to. */
    private static final int NODE_COST = 400;

    /** Bytes for a character. Marks retain the text as 4-byte code points, and scalars hold another copy. */
    static final int CHARACTER_COST = 8;

    /** @param start the value of {@code expanded} before the list or mapping */
    private record OpenCollection(@Nullable String anchor, long start) {}

    private final MemoryBudget budget;
    private final Parser parser;
    private final Deque<OpenCollection> open = new ArrayDeque<>();
    private final Map<String, Long> costByAnchor = new HashMap<>();
    private MemoryBudget document;
    private long expanded; // the cost of all values so far

    MeteredParser(Reader yaml, LoaderOptions options, MemoryBudget budget) {
        this.budget = budget;
        document = budget.part();
        parser = new ParserImpl(new StreamReader(new MeteredReader(yaml)), options);
    }

    /** Releases the charges for the last document. */
    void endDocument() {
        costByAnchor.clear();
        document.close();
        document = budget.part();
    }

    @Override
    public boolean checkEvent(Event.ID choice) {
        return parser.checkEvent(choice);
    }

    @Override
    public Event peekEvent() {
        return parser.peekEvent();
    }

    @Override
    public Event getEvent() {
        Event event = parser.getEvent();
        if (event instanceof ScalarEvent scalar) {
            onScalar(scalar);
        } else if (event instanceof AliasEvent alias) {
            onAlias(alias);
        } else if (event instanceof CollectionStartEvent start) {
            costByAnchor.remove(start.getAnchor());
            open.push(new OpenCollection(start.getAnchor(), expanded));
            addValue(nodeCost(start));
        } else if (event instanceof CollectionEndEvent) {
            OpenCollection ended = open.pop();
            if (ended.anchor() != null) { // if an inner value has reused the name, aliases refer to that value
                costByAnchor.putIfAbsent(ended.anchor(), expanded - ended.start());
            }
        }
        return event;
    }

    private void onScalar(ScalarEvent scalar) {
        long start = expanded;
        addValue(nodeCost(scalar));
        expanded += (long) CHARACTER_COST * scalar.getValue().length(); // the reader has charged the text
        if (scalar.getAnchor() != null) {
            costByAnchor.put(scalar.getAnchor(), expanded - start);
        }
    }

    private void onAlias(AliasEvent alias) {
        Long cost = costByAnchor.get(alias.getAnchor());
        if (cost == null) {
            throw new YamlException(alias.getStartMark().getLine(), "invalid YAML: found undefined alias");
        }
        addValue(cost);
    }

    /**
     * Returns the cost of a node without its text. A {@code %TAG} directive can make a tag much longer than its text.
     */
    static long nodeCost(Event event) {
        String tag = null;
        if (event instanceof ScalarEvent scalar) {
            tag = scalar.getTag();
        } else if (event instanceof CollectionStartEvent start) {
            tag = start.getTag();
        }
        return NODE_COST + (tag == null ? 0 : (long) CHARACTER_COST * tag.length());
    }

    private void addValue(long cost) {
        charge(cost);
        expanded += cost;
    }

    private void charge(long bytes) {
        try {
            document.charge(bytes);
        } catch (RefusedException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        document.close();
    }

    private final class MeteredReader extends FilterReader {
        MeteredReader(Reader in) {
            super(in);
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int count = in.read(buffer, offset, length);
            charge((long) CHARACTER_COST * Math.max(count, 0));
            return count;
        }
    }
}
