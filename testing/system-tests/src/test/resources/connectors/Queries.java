import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.spark.sql.SparkSession;

/** Arguments: Spark's settings, Kafka's settings, and files with one query each. Writes the rows to FILE.out. */
public class Queries {

    public static void main(String[] arguments) throws Exception {
        var builder = SparkSession.builder();
        read(arguments[0]).forEach((name, value) -> builder.config((String) name, (String) value));
        try (SparkSession spark = builder.getOrCreate()) {
            spark.sparkContext().setLogLevel("WARN");
            var source = spark.readStream().format("kafka").option("subscribe", "orders").option("startingOffsets", "earliest");
            read(arguments[1]).forEach((name, value) -> source.option("kafka." + name, (String) value));
            var stream = source.load().writeStream().format("memory").queryName("streamed").start();
            stream.processAllAvailable();
            stream.stop();
            for (int i = 2; i < arguments.length; i++) {
                var rows = spark.sql(Files.readString(Path.of(arguments[i]))).collectAsList();
                Files.write(Path.of(arguments[i] + ".out"), rows.stream().map(row -> row.mkString("|")).toList());
            }
        }
        System.exit(0);
    }

    private static Properties read(String file) throws Exception {
        var settings = new Properties();
        try (var text = Files.newBufferedReader(Path.of(file))) {
            settings.load(text);
        }
        return settings;
    }
}
