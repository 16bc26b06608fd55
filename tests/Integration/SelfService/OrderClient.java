import java.io.FileInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes its argument to shop.orders, and prints what the group shop.web reads until that record arrives. */
public class OrderClient {
    public static void main(String[] arguments) throws Exception {
        // SNIPPET
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("shop.orders", arguments[0])).get();
        }

        config.put("group.id", "shop.web");
        config.put("auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("shop.orders"));
            boolean hasArrived = false;
            while (!hasArrived) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    System.out.println(record.value());
                    hasArrived |= record.value().equals(arguments[0]);
                }
            }
            consumer.commitSync();
        }
    }
}
