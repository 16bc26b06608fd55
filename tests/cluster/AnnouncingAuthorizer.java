package gitopskafka.tests;

import java.util.Map;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;

/** Kafka's own authorizer, which prints a system property when a node loads it. */
public class AnnouncingAuthorizer extends StandardAuthorizer {
    @Override
    public void configure(Map<String, ?> settings) {
        System.out.println("authorizer loaded with " + System.getProperty("announcement"));
        super.configure(settings);
    }
}
