import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Decodes each request on standard input with Kafka's message classes, and generates a response of the same version from
 * Kafka's schema. An input line has the request in Base64 and the length of the response's arrays. An output line has
 * the decoded request, the response in Base64, and the names of its numeric fields.
 */
public class MessageOracle {
    /** The value of the first numeric field. Each further field gets the next number. */
    private static final int FIRST_NUMBER = 20000;

    /** The codes without which the client would discard an item. Other codes are 3, which is valid in an ACL. */
    private static final Map<String, Integer> CODES = Map.of("mechanism", 2, "config_source", 1);

    private final List<String> numbers = new ArrayList<>();

    public static void main(String[] arguments) {
        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(line -> {
            String[] parts = line.split(" ");
            ByteBuffer request = ByteBuffer.wrap(Base64.getDecoder().decode(parts[0]));
            System.out.println("= " + new MessageOracle().respond(request, Integer.parseInt(parts[1])));
        });
    }

    private String respond(ByteBuffer request, int length) {
        if (request.getInt() != request.remaining()) throw new IllegalStateException("the size prefix is wrong");
        RequestHeader header = RequestHeader.parse(request);
        ApiMessageType api = header.apiKey().messageType;
        short version = header.apiVersion();
        ApiMessage decoded = readAll(api.newRequest(), request, version);

        // The header is the correlation id 0, and from version 1 an empty list of tagged fields.
        int headerBytes = api.responseHeaderVersion(version) == 0 ? 4 : 5;
        Schema schema = api.responseSchemas()[version];
        ByteBuffer response = ByteBuffer.allocate(1 << 16).position(headerBytes);
        schema.write(response, valueOf(schema, "", "", length));
        byte[] bytes = Arrays.copyOf(response.array(), response.position());
        readAll(api.newResponse(), ByteBuffer.wrap(bytes).position(headerBytes), version);
        return decoded + "\t" + Base64.getEncoder().encodeToString(bytes) + "\t" + String.join(" ", numbers);
    }

    private static ApiMessage readAll(ApiMessage message, ByteBuffer bytes, short version) {
        message.read(new ByteBufferAccessor(bytes), version);
        if (bytes.hasRemaining()) throw new IllegalStateException("version " + version + " has extra bytes: " + message);
        return message;
    }

    /** Names each value after its field. The second item of an array has an apostrophe, and shorter arrays. */
    private Object valueOf(Type type, String name, String mark, int length) {
        if (type instanceof TaggedFields) return new TreeMap<>(Map.of(99, new RawTaggedField(99, new byte[] {1, 2})));
        if (type instanceof Schema schema) {
            Struct struct = new Struct(schema);
            for (BoundField field : schema.fields()) struct.set(field, valueOf(field.def.type, field.def.name, mark, length));
            return struct;
        }
        if (type.isArray()) {
            Type item = type.arrayElementType().get();
            Object first = valueOf(item, name, mark, length);
            return length == 1 ? new Object[] {first} : new Object[] {first, valueOf(item, name, mark + "'", 1)};
        }
        if (name.endsWith("error_code")) return (short) 0;
        return switch (type.toString().replace("COMPACT_", "").replace("NULLABLE_", "")) {
            case "BOOLEAN" -> false;
            case "INT8" -> CODES.getOrDefault(name, 3).byteValue();
            case "INT16" -> (short) numberOf(name + mark);
            case "INT32", "UINT16" -> numberOf(name + mark);
            case "INT64" -> (long) numberOf(name + mark);
            case "FLOAT64" -> (double) numberOf(name + mark);
            case "STRING" -> name + mark;
            case "UUID" -> new Uuid(0, mark.length() + 10);
            case "BYTES" -> ByteBuffer.allocate(0);
            case "RECORDS" -> null;
            default -> throw new IllegalStateException(name + " has the unknown type " + type);
        };
    }

    private int numberOf(String name) {
        if (!numbers.contains(name)) numbers.add(name);
        return FIRST_NUMBER + numbers.indexOf(name);
    }
}
