package io.taffrail.schema.rules;

import io.taffrail.schema.format.InvalidSchema;
import io.taffrail.schema.format.ParsedSchema;
import io.taffrail.schema.format.SchemaParser;
import io.taffrail.schema.format.SchemaSource;
import java.util.LinkedHashMap;
import java.util.Map;

/** Caches recently parsed schemas, because the same ones are parsed repeatedly. */
public final class ParsedSchemas implements Parsing.Parser {

    private static final int CACHED_MAX = 1_000;

    /**
     * @param isNew whether it was validated with the rules for new schemas
     */
    private record Key(SchemaSource source, boolean isNew) {}

    private final Map<Key, ParsedSchema> known =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<Key, ParsedSchema> eldest) {
                    return size() > CACHED_MAX;
                }
            };

    @Override
    public ParsedSchema parse(SchemaSource source) throws InvalidSchema {
        return parse(new Key(source, true));
    }

    @Override
    public ParsedSchema parseRegistered(SchemaSource source) throws InvalidSchema {
        return parse(new Key(source, false));
    }

    private ParsedSchema parse(Key key) throws InvalidSchema {
        synchronized (known) {
            ParsedSchema found = known.get(key);
            if (found != null) {
                return found;
            }
        }
        ParsedSchema parsed =
                key.isNew
                        ? SchemaParser.parse(key.source)
                        : SchemaParser.parseRegistered(key.source);
        synchronized (known) {
            known.put(key, parsed);
        }
        return parsed;
    }
}
