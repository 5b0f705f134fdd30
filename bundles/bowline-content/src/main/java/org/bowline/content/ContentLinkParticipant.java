package org.bowline.content;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.LinkParticipant;
import org.bowline.base.archive.BoundedGzipInputStream;
import org.bowline.base.json.Json;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.catalog.ImageBudget;
import org.bowline.content.store.ContentReference;
import org.bowline.content.store.DiskContentStore;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.MappingIterator;

/**
 * Adds the content of a joining host to the group's catalog. The offer is a gzipped JSON list of the items that the
 * leader does not have. The data itself is fetched later from any host that has it.
 */
@Component
public final class ContentLinkParticipant implements LinkParticipant {
    private static final int MAX_OFFER = 1 << 20; // bytes; the LinkParticipant limit, or about 12 000 items
    private static final int MAX_JSON = 8 << 20; // bytes; limits how far a gzipped offer can expand
    private static final long MAX_SIZE = 1L << 50; // bytes per content item
    private static final int MAX_REVISION = 1 << 20; // leaves headroom for later revisions
    private static final int MAX_LINES = 20; // lines in a preview
    private static final int MAX_VIA = 32; // characters
    private static final Instant MAX_TIME = Instant.parse("9999-12-31T23:59:59Z");

    private final DiskContentStore store;
    private final ContentSlice contentSlice;

    @Activate
    public ContentLinkParticipant(@Reference DiskContentStore store, @Reference ContentSlice contentSlice) {
        this.store = store;
        this.contentSlice = contentSlice;
    }

    @Override
    public String module() {
        return "content";
    }

    @Override
    public byte[] inventory() {
        return NameInventory.encode(contentSlice.items());
    }

    @Override
    public byte[] offer(byte[] inventory) throws IOException {
        List<CatalogItem> missing = new NameInventory(inventory).missing(held());
        if (missing.isEmpty()) {
            return new byte[0]; // an empty offer works even if the leader's content module is unavailable
        }
        byte[] json = Json.MAPPER.writeValueAsBytes(missing);
        ByteArrayOutputStream offer = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(offer)) {
            gzip.write(json);
        }
        if (offer.size() > MAX_OFFER || json.length > MAX_JSON) {
            throw new RefusedException(
                    Refusal.CONTENT_TOO_MUCH,
                    "This host has " + missing.size() + " content items that the leader does not have");
        }
        return offer.toByteArray();
    }

    @Override
    public List<String> contributions() {
        List<CatalogItem> held = held();
        int single = held.size() <= MAX_LINES ? held.size() : MAX_LINES - 1;
        List<String> lines = new ArrayList<>();
        held.subList(0, single).forEach(item -> lines.add(ContentSlice.text(item)));
        if (single < held.size()) {
            lines.add(ContentSlice.text(held.subList(single, held.size())));
        }
        return lines;
    }

    @Override
    public void onUnlink() throws IOException {
        contentSlice.addAll(held(), Actor.SYSTEM);
    }

    /** Returns all local content except set-aside items, which are visible to users but never merged. */
    private List<CatalogItem> held() {
        Set<Digest> aside = contentSlice.setAside().items().keySet();
        return store.refs().all().values().stream()
                .filter(ref -> ref.aside().isEmpty()) // even if the set-aside changes are currently unreadable
                .map(ContentReference::item)
                .map(this::withCatalogNames)
                .filter(item -> !aside.contains(item.digest()))
                .sorted(Comparator.comparing(CatalogItem::name).thenComparingInt(CatalogItem::revision))
                .toList();
    }

    /** Applies the catalog's current name and revision, because local references lag slightly behind it. */
    private CatalogItem withCatalogNames(CatalogItem held) {
        return contentSlice
                .get(held.digest())
                .map(entry -> entry.value().withManifest(held.manifest()))
                .orElse(held);
    }

    @Override
    public void accept(HostId host, byte[] offer, Actor actor) throws IOException {
        if (offer.length == 0) {
            return;
        }
        List<CatalogItem> offered = read(offer);
        Map<Long, Long> precedences = loweredPrecedences(offered);
        List<CatalogItem> accepted = new ArrayList<>();
        for (CatalogItem item : offered) {
            List<CatalogItem> named = item.splitByName().stream()
                    .map(one -> attributeTo(host, one))
                    .toList();
            accepted.add(CatalogItem.merge(named).withPrecedence(precedences.getOrDefault(item.precedence(), 0L)));
        }
        contentSlice.addAll(accepted, actor);
    }

    /**
     * Lowers the offered precedences below all existing ones while preserving their order. This prevents an offered
     * archive from taking over one of the group's image tags.
     */
    private Map<Long, Long> loweredPrecedences(List<CatalogItem> offered) {
        long lowest =
                contentSlice.items().stream().mapToLong(CatalogItem::precedence).reduce(0, Math::min);
        Map<Long, Long> lowered = new HashMap<>();
        offered.stream()
                .map(CatalogItem::precedence)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .forEachOrdered(precedence -> lowered.put(precedence, lowest - 1 - lowered.size()));
        return lowered;
    }

    /**
     * Marks the item as having been added on the joining host. Other hosts decide how much to trust content based on
     * its origin, so the joining host must not be able to claim a different origin.
     */
    private static CatalogItem attributeTo(HostId host, CatalogItem item) {
        return new CatalogItem(
                item.digest(),
                item.name(),
                Math.min(item.revision(), MAX_REVISION),
                item.size(),
                item.kind(),
                item.manifest(),
                item.addedBy(),
                host,
                item.addedAt(),
                List.of(),
                item.images(),
                0,
                "");
    }

    private static boolean isValid(CatalogItem item) {
        return Stream.of(item.digest(), item.kind(), item.manifest(), item.addedBy(), item.addedOn(), item.addedAt())
                        .allMatch(Objects::nonNull)
                && item.name() != null
                && ContentSlice.isName(item.name())
                && item.size() >= 0
                && item.size() <= MAX_SIZE
                && item.revision() >= 1
                && ImageBudget.fitsInItem(item.images())
                && item.addedBy().via().length() <= MAX_VIA
                && !item.addedAt().isBefore(Instant.EPOCH)
                && !item.addedAt().isAfter(MAX_TIME);
    }

    /** Validates each item as it is read, because an offer could contain millions of empty items. */
    private static List<CatalogItem> read(byte[] offer) throws IOException {
        List<CatalogItem> items = new ArrayList<>();
        try (GZIPInputStream gzip = new BoundedGzipInputStream(new ByteArrayInputStream(offer));
                MappingIterator<CatalogItem> all =
                        Json.MAPPER.readerFor(CatalogItem.class).readValues(gzip.readNBytes(MAX_JSON))) {
            while (all.hasNextValue()) {
                CatalogItem item = all.nextValue();
                if (item == null || !item.splitByName().stream().allMatch(ContentLinkParticipant::isValid)) {
                    throw new IOException("The joining host offered an invalid content item: " + item);
                }
                items.add(item);
            }
            return items;
        } catch (JacksonException e) {
            throw new IOException("Cannot parse the list of content that the joining host offered", e);
        }
    }
}
