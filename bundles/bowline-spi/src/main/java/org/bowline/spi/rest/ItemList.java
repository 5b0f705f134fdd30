package org.bowline.spi.rest;

import java.util.List;

/** The JSON form of a list: {@code {"items": [...]}}. */
public record ItemList<T>(List<T> items) {
    public ItemList {
        items = List.copyOf(items);
    }
}
