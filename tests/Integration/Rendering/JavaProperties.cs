namespace GitOpsKafka.Tests.Integration.Rendering;

/// <summary>Reads properties files with Java's loader, and JAAS options with Kafka's parser.</summary>
internal static class JavaProperties
{
    private const string Program = """
        import java.nio.charset.StandardCharsets;
        import java.util.*;
        import org.apache.kafka.common.config.types.Password;
        import org.apache.kafka.common.security.JaasContext;
        import org.apache.kafka.common.utils.Utils;

        public class Load {
            public static void main(String[] files) throws Exception {
                for (int index = 0; index < files.length; index++) {
                    Map<Object, Object> values = new HashMap<>(Utils.loadProps(files[index]));
                    if (values.get("sasl.jaas.config") instanceof String jaas) {
                        JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(jaas)))
                            .configurationEntries().get(0).getOptions()
                            .forEach((key, value) -> values.put("jaas:" + key, value));
                    }
                    for (var entry : values.entrySet())
                        System.out.println(index + " " + encode(entry.getKey()) + " " + encode(entry.getValue()));
                }
            }

            static String encode(Object text) {
                return Base64.getEncoder().encodeToString(text.toString().getBytes(StandardCharsets.UTF_8));
            }
        }
        """;

    /// <returns>The values of each file. The options of <c>sasl.jaas.config</c> have the prefix <c>jaas:</c>.</returns>
    public static async Task<Dictionary<string, string>[]> LoadAsync(params string[] files)
    {
        var kafka = TestDependencies.Current.Kafka();
        using var folder = new TempFolder("properties");
        await File.WriteAllTextAsync(folder.File("Load.java"), Program);
        var libraries = Path.Combine(kafka.Home, "libs");
        var jars = Directory
            .GetFiles(libraries, "kafka-clients-*.jar")
            .Concat(Directory.GetFiles(libraries, "slf4j-api-*"));
        string[] arguments =
        [
            "-XX:TieredStopAtLevel=1",
            "-cp",
            string.Join(':', jars),
            folder.File("Load.java"),
            .. files,
        ];

        var run = (await ToolRun.RunAsync(kafka.Java, arguments, default)).EnsureSuccess();

        var lines = run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(' '));
        return
        [
            .. lines
                .GroupBy(fields => fields[0], StringComparer.Ordinal)
                .Select(file =>
                    file.ToDictionary(fields => Decode(fields[1]), fields => Decode(fields[2]), StringComparer.Ordinal)
                ),
        ];
    }

    private static string Decode(string text) => Encoding.UTF8.GetString(Convert.FromBase64String(text));
}
