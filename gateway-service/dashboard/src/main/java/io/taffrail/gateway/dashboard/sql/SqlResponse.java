package io.taffrail.gateway.dashboard.sql;

import io.taffrail.sql.process.SqlJsonResult;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/** The result of a statement, in the format of the HTTP response. */
public final class SqlResponse {

    private final SqlJsonResult found;
    private final End end;

    /**
     * @param type as the engine names it
     * @param numeric whether its values are numbers
     */
    record Column(String name, String type, boolean numeric) {}

    /**
     * @param more whether there are more rows
     * @param records how many were read
     * @param notes warnings about data that was not read or did not fit
     */
    record End(boolean more, long records, List<String> notes) {}

    SqlResponse(SqlJsonResult found, long recordsRead, List<String> notes) {
        this.found = found;
        this.end = new End(found.hasMore(), recordsRead, notes);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** The size of the rows in the response. */
    public long rowBytes() {
        return found.rows().length;
    }

    /** Writes one JSON object, followed by a line break. */
    public void writeTo(OutputStream out) throws IOException {
        JsonMapper json = JsonMapper.shared();
        List<Column> columns =
                found.columns().stream()
                        .map(each -> new Column(each.name(), each.type(), each.isNumber()))
                        .toList();
        out.write(ascii("{\"columns\":"));
        out.write(json.writeValueAsBytes(columns));
        out.write(ascii(",\"rows\":["));
        out.write(found.rows());
        out.write(ascii("],"));
        // Appends this object's fields as the last fields of the response.
        byte[] last = json.writeValueAsBytes(end);
        out.write(last, 1, last.length - 1);
        out.write('\n');
    }
}
