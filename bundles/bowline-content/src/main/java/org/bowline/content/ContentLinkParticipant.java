package org.bowline.content;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MappingIterator;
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

/**
 * Adds the content of a joining host to the group's. The offer is the gzipped JSON of the items that the leader lacks;
 * the bytes are fetched later, from any host that has them.
 */
@Component
public final class ContentLinkParticipant implements LinkParticipant {
    private static final int MAX_OFFER = 1 << 20; // bytes, as LinkParticipant says; some 12 000 items
    private static final int MAX_JSON = 8 << 20; // bytes; a gzipped offer could expand to far more
    private static final long MAX_SIZE = 1L << 50; // bytes of one content
    private static final int MAX_REVISION = 1 << 20; // so that there is always a next one
    private static final int MAX_LINES = 20; // of a preview
    private static final int MAX_VIA = 32; // characters
    private static final Instant MAX_TIME = Instant.parse("9999-12-31T23:59:59Z");

    private final DiskContentStore store;
    private final ContentSlice listing;

    @Activate
    public ContentLinkParticipant(@Reference DiskContentStore store, @Reference ContentSlice listing) {
        this.store = store;
        this.listing = listing;
    }

    @Override
    public String module() {
        return "content";
    }

    @Override
    public byte[] inventory() {
        return NameInventory.encode(listing.items());
    }

    @Override
    public byte[] offer(byte[] inventory) throws IOException {
        List<CatalogItem> missing = new NameInventory(inventory).missing(held());
        if (missing.isEmpty()) {
            return new byte[0]; // which needs no content part on the leader
        }
        byte[] json = Json.MAPPER.writeValueAsBytes(missing);
        ByteArrayOutputStream offer = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(offer)) {
            gzip.write(json);
        }
        if (offer.size() > MAX_OFFER || json.length > MAX_JSON) {
            throw new RefusedException(
                    Refusal.CONTENT_TOO_MUCH,
                    "This host holds " + missing.size() + " content bundles that the leader lacks");
        }
        return offer.toByteArray();
    }

    @Override
    public List<String> brings() {
        List<CatalogItem> held = held();
        int single = held.size() <= MAX_LINES ? held.size() : MAX_LINES - 1;
        List<String> lines = new ArrayList<>();
        held.subList(0, single).forEach(item -> lines.add(ContentSlice.text(item)));
        if (single < held.size()) {
            lines.add(ContentSlice.text(held.subList(single, held.size())));
        }
        return lines;
    }

    /** All content except what was set aside: people can see that, but it is never merged. */
    private List<CatalogItem> held() {
        Set<Digest> aside = listing.setAside().items().keySet();
        return store.refs().all().values().stream()
                .filter(ref -> ref.aside().isEmpty()) // also if it cannot be read now
                .map(ContentReference::item)
                .map(this::asListed)
                .filter(item -> !aside.contains(item.digest()))
                .sorted(Comparator.comparing(CatalogItem::name).thenComparing(CatalogItem::revision))
                .toList();
    }

    /** A reference learns of a new name or revision only a moment after the catalog. */
    private CatalogItem asListed(CatalogItem held) {
        return listing.get(held.digest())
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
        List<CatalogItem> brought = new ArrayList<>();
        for (CatalogItem item : offered) {
            List<CatalogItem> named =
                    item.named().stream().map(one -> broughtBy(host, one)).toList();
            brought.add(CatalogItem.joined(named).withPrecedence(precedences.getOrDefault(item.precedence(), 0L)));
        }
        listing.addAll(brought, actor);
    }

    /** A new precedence for each offered one, in the same order, so that no archive takes over a tag of the group. */
    private Map<Long, Long> loweredPrecedences(List<CatalogItem> offered) {
        long lowest =
                listing.items().stream().mapToLong(CatalogItem::precedence).reduce(0, Math::min);
        Map<Long, Long> lowered = new HashMap<>();
        offered.stream()
                .map(CatalogItem::precedence)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .forEachOrdered(precedence -> lowered.put(precedence, lowest - 1 - lowered.size()));
        return lowered;
    }

    /** Other hosts trust content by the host that added it, so the joining host cannot name another one. */
    private static CatalogItem broughtBy(HostId host, CatalogItem item) {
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

    private static boolean isPossible(CatalogItem item) {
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

    /** Checks each item as it is read: an offer has space for millions of empty ones. */
    private static List<CatalogItem> read(byte[] offer) throws IOException {
        List<CatalogItem> items = new ArrayList<>();
        try (GZIPInputStream gzip = new BoundedGzipInputStream(new ByteArrayInputStream(offer));
                MappingIterator<CatalogItem> all =
                        Json.MAPPER.readerFor(CatalogItem.class).readValues(gzip.readNBytes(MAX_JSON))) {
            while (all.hasNextValue()) {
                CatalogItem item = all.nextValue();
                if (item == null || !item.named().stream().allMatch(ContentLinkParticipant::isPossible)) {
                    throw new IOException("an offer of impossible content: " + item);
                }
                items.add(item);
            }
            return items;
        } catch (JsonProcessingException e) {
            throw new IOException("an offer that cannot be read", e);
        }
    }
}
