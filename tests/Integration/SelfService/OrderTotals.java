import java.io.FileInputStream;
import java.io.InputStream;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/** Counts the equal values in shop.orders, and writes "VALUE COUNT" to shop.totals. The argument is a state folder. */
public class OrderTotals {
    public static void main(String[] arguments) throws Exception {
        // SNIPPET
        config.put("application.id", "shop.sums");
        config.put("state.dir", arguments[0]);
        config.put("processing.guarantee", "exactly_once_v2");
        config.put("repartition.purge.interval.ms", "1000");
        config.put("default.key.serde", Serdes.StringSerde.class);
        config.put("default.value.serde", Serdes.StringSerde.class);

        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("shop.orders")
                .groupBy((key, order) -> order)
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream()
                .mapValues((order, count) -> order + " " + count)
                .to("shop.totals");

        KafkaStreams streams = new KafkaStreams(builder.build(), config);
        streams.setUncaughtExceptionHandler((Throwable failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
            return null;
        });
        streams.start();
    }
}
