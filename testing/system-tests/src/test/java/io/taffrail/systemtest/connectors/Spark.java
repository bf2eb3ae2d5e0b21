package io.taffrail.systemtest.connectors;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a site with Spark: the catalogs {@code iceberg} on S3 and {@code lake} in a directory, and
 * the topic orders as {@code streamed}.
 */
record Spark(Site site) {

    /** The rows of each query. */
    List<List<String>> query(String... queries) throws IOException {
        for (int i = 0; i < queries.length; i++) {
            Files.writeString(site.directory.resolve(i + ".sql"), queries[i]);
        }
        site.run(
"""
cat > spark.properties <<END
spark.master=local[1]
spark.ui.enabled=false
spark.driver.host=127.0.0.1
spark.sql.shuffle.partitions=1
spark.sql.session.timeZone=UTC
spark.sql.catalog.iceberg=org.apache.iceberg.spark.SparkCatalog
spark.sql.catalog.iceberg.type=jdbc
spark.sql.catalog.iceberg.uri=jdbc:postgresql://127.0.0.1:$PGPORT/postgres
spark.sql.catalog.iceberg.jdbc.user=app
spark.sql.catalog.iceberg.jdbc.password=$PGPASSWORD
spark.sql.catalog.iceberg.warehouse=s3://bucket/warehouse
spark.sql.catalog.iceberg.io-impl=org.apache.iceberg.aws.s3.S3FileIO
spark.sql.catalog.iceberg.s3.endpoint=$AWS_ENDPOINT_URL
spark.sql.catalog.iceberg.s3.path-style-access=true
spark.sql.catalog.lake=org.apache.iceberg.spark.SparkCatalog
spark.sql.catalog.lake.type=hadoop
spark.sql.catalog.lake.warehouse=file://$PWD/lake
spark.sql.iceberg.vectorization.enabled=false
END
{ cat data/clients/client.properties; echo; echo bootstrap.servers=$TAFFRAIL_BROKERS; } > kafka.properties
files=$TREE/testing/system-tests/src/test/resources/connectors
mvn -q -f "$files/spark.xml" org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath -Dmdep.outputFile="$PWD/spark.jars"
SPARK_LOCAL_IP=127.0.0.1 "$JAVA_HOME/bin/java" -Xmx1g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \\
  --add-opens=java.base/{java.lang,java.lang.invoke,java.nio,java.net,java.util,sun.nio.ch,sun.util.calendar}=ALL-UNNAMED \\
  -cp "$(cat spark.jars)" "$files/Queries.java" spark.properties kafka.properties *.sql > spark.log 2>&1 || { tail -n 80 spark.log; false; }
""");
        List<List<String>> results = new ArrayList<>();
        for (int i = 0; i < queries.length; i++) {
            results.add(Files.readAllLines(site.directory.resolve(i + ".sql.out")));
        }
        return results;
    }
}
