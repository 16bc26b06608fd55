namespace GitOpsKafka.Tests.Integration.Connections;

/// <summary>
/// Adds a listener that imitates the IAM access control of Amazon MSK. It verifies the signature of a token with one
/// known secret key, and uses the access key ID as the principal.
/// </summary>
internal static class MskIamListener
{
    public const string Region = "eu-west-1";
    public const string SecretKey = "pencil/K7MDENG+bPxRfiCY";

    private const string Program = $$"""
        import java.net.*;
        import java.security.MessageDigest;
        import java.util.*;
        import java.util.stream.Collectors;
        import javax.crypto.Mac;
        import javax.crypto.spec.SecretKeySpec;
        import javax.security.auth.callback.*;
        import javax.security.auth.login.AppConfigurationEntry;
        import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
        import org.apache.kafka.common.security.oauthbearer.*;

        public class Msk implements AuthenticateCallbackHandler {
            record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
                implements OAuthBearerToken {}

            public static void premain(String arguments) {}
            public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}
            public void close() {}

            public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
                if (!(callbacks[0] instanceof OAuthBearerValidatorCallback callback))
                    throw new UnsupportedCallbackException(callbacks[0]);
                try {
                    long now = System.currentTimeMillis();
                    callback.token(new Token("", Set.of(), now + 900_000, verify(callback.tokenValue()), now));
                } catch (Exception failure) {
                    callback.error("invalid_token", null, null);
                }
            }

            static String verify(String token) throws Exception {
                URI url = new URI(new String(Base64.getUrlDecoder().decode(token)));
                var query = new TreeMap<String, String>();
                for (String pair : url.getRawQuery().split("&")) query.put(pair.split("=")[0], pair.split("=")[1]);
                String signature = query.remove("X-Amz-Signature"), time = query.get("X-Amz-Date");
                query.remove("User-Agent");
                String request = String.join("\n", "GET", "/",
                    query.entrySet().stream().map(Object::toString).collect(Collectors.joining("&")),
                    "host:kafka.{{Region}}.amazonaws.com", "", "host", hash(""));
                String scope = time.substring(0, 8) + "/{{Region}}/kafka-cluster/aws4_request";
                byte[] key = "AWS4{{SecretKey}}".getBytes();
                for (String part : scope.split("/")) key = sign(key, part);
                byte[] expected = sign(key, String.join("\n", "AWS4-HMAC-SHA256", time, scope, hash(request)));
                if (!HexFormat.of().formatHex(expected).equals(signature)) throw new SecurityException();
                return query.get("X-Amz-Credential").split("%2F")[0];
            }

            static String hash(String text) throws Exception {
                return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes()));
            }

            static byte[] sign(byte[] key, String text) throws Exception {
                Mac mac = Mac.getInstance("HmacSHA256");
                mac.init(new SecretKeySpec(key, "HmacSHA256"));
                return mac.doFinal(text.getBytes());
            }
        }
        """;

    /// <summary>Restarts the broker with the listener. The folder must exist for as long as the broker runs.</summary>
    public static async Task AddAsync(KafkaBroker broker, LoopbackPort port, TempFolder folder)
    {
        await File.WriteAllTextAsync(folder.File("Msk.java"), Program);
        await File.WriteAllTextAsync(folder.File("manifest"), "Premain-Class: Msk\n");
        var libraries = string.Join(
            ':',
            Directory.GetFiles(Path.Combine(broker.Distribution.Home, "libs"), "kafka-clients-*")
        );
        await RunAsync("jdk.compiler/com.sun.tools.javac.Main", "-cp", libraries, "-d", "classes", "Msk.java");
        await RunAsync("jdk.jartool/sun.tools.jar.Main", "cfm", "msk.jar", "manifest", "-C", "classes", ".");

        // The JVM adds the jar of an agent to the class path.
        broker.JavaOptions = [.. broker.JavaOptions, $"-javaagent:{folder.File("msk.jar")}"];
        await BrokerListeners.AddAsync(
            broker,
            "IAM",
            port,
            "SASL_SSL",
            "sasl.enabled.mechanisms=OAUTHBEARER",
            "oauthbearer.sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;",
            "oauthbearer.sasl.server.callback.handler.class=Msk"
        );

        async Task RunAsync(string tool, params string[] arguments) =>
            (
                await ToolRun.RunAsync(
                    broker.Distribution.Java,
                    ["-m", tool, .. arguments],
                    default,
                    folder: folder.Path
                )
            ).EnsureSuccess();
    }
}
