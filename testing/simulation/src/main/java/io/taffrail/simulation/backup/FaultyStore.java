package io.taffrail.simulation.backup;

import io.taffrail.objectstore.ObjectStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** A view of a bucket whose calls are slow, fail, lose their response, or take effect late. */
final class FaultyStore implements ObjectStore {

    private final SortedMap<String, byte[]> objects;
    private final Site site;
    private final Random random;
    private final Runnable beforeCall;
    private final Runnable afterChange;

    /**
     * @param beforeCall can crash the caller
     */
    FaultyStore(
            SortedMap<String, byte[]> objects,
            Site site,
            Random random,
            Runnable beforeCall,
            Runnable afterChange) {
        this.objects = objects;
        this.site = site;
        this.random = random;
        this.beforeCall = beforeCall;
        this.afterChange = afterChange;
    }

    @Override
    public void put(String key, byte[] bytes, int length) throws IOException {
        byte[] copy = Arrays.copyOf(bytes, length);
        change(() -> objects.put(key, copy));
    }

    @Override
    public void delete(String key) throws IOException {
        change(() -> objects.remove(key));
    }

    private void change(Runnable effect) throws IOException {
        Runnable checked =
                () -> {
                    effect.run();
                    afterChange.run();
                };
        begin();
        if (fails()) {
            site.world.scheduler().after(random.nextInt(200) * Site.MS, checked);
            throw new IOException("the request timed out");
        }
        checked.run();
        if (fails()) {
            throw new IOException("the response was lost");
        }
    }

    @Override
    public byte @Nullable [] get(String key) throws IOException {
        begin();
        byte[] bytes = objects.get(key);
        return bytes == null ? null : bytes.clone();
    }

    /** Like a paged listing, it reads two parts at different times. */
    @Override
    public void list(String prefix, String after, ObjLongConsumer<String> visitor)
            throws IOException {
        String start = after.isEmpty() ? prefix : after + Character.MIN_VALUE;
        String end = prefix + Character.MAX_VALUE;
        List<String> keys = List.copyOf(objects.subMap(start, end).keySet());
        String middle = keys.isEmpty() ? start : keys.get(random.nextInt(keys.size()));
        listPage(start, middle, visitor);
        listPage(middle, end, visitor);
    }

    private void listPage(String start, String end, ObjLongConsumer<String> visitor)
            throws IOException {
        begin();
        new TreeMap<>(objects.subMap(start, end))
                .forEach((key, bytes) -> visitor.accept(key, bytes.length));
    }

    private void begin() throws IOException {
        beforeCall.run();
        site.sleeper.sleep(
                1 + random.nextInt(site.hasFaults() && random.nextInt(15) == 0 ? 1_000 : 4));
        if (fails()) {
            throw new IOException("status 503");
        }
    }

    private boolean fails() {
        return site.hasFaults() && random.nextInt(25) == 0;
    }

    @Override
    public String url() {
        return "the simulated bucket";
    }
}
