namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>
/// A broker plugin that rejects unlimited retention, as the policy of a managed service does. It logs each rejection.
/// </summary>
internal static class RetentionPolicy
{
    public const string Message = "this service does not allow unlimited retention";

    /// <summary>The start of the line that the broker logs for a rejected request, before the name of the topic.</summary>
    public const string LogPrefix = "RetentionPolicy rejected ";

    private const string Source = $$"""
        import java.util.Map;
        import org.apache.kafka.common.errors.PolicyViolationException;
        import org.apache.kafka.server.policy.AlterConfigPolicy;
        import org.apache.kafka.server.policy.CreateTopicPolicy;

        public class RetentionPolicy implements CreateTopicPolicy, AlterConfigPolicy {
            public void validate(CreateTopicPolicy.RequestMetadata request) {
                check(request.topic(), request.configs());
            }

            public void validate(AlterConfigPolicy.RequestMetadata request) {
                check(request.resource().name(), request.configs());
            }

            public void configure(Map<String, ?> configs) {}

            public void close() {}

            private static void check(String topic, Map<String, String> configs) {
                if (configs != null && "-1".equals(configs.get("retention.ms"))) {
                    System.out.println("{{LogPrefix}}" + topic);
                    throw new PolicyViolationException("{{Message}}");
                }
            }
        }
        """;

    /// <summary>Compiles the policy into the folder, and restarts the broker with it.</summary>
    public static async Task InstallAsync(KafkaBroker broker, TempFolder folder)
    {
        var compiler = Path.Combine(Path.GetDirectoryName(broker.Distribution.Java)!, "javac");
        Skip.IfNot(File.Exists(compiler), $"{compiler} does not exist; install a JDK");
        var source = folder.File("RetentionPolicy.java");
        await File.WriteAllTextAsync(source, Source);
        var libraries = Path.Combine(broker.Distribution.Home, "libs", "*");
        (await ToolRun.RunAsync(compiler, ["-proc:none", "-cp", libraries, source], default)).EnsureSuccess();

        await broker.StopAsync(default);
        broker.ClassPath = [folder.Path];
        await File.AppendAllLinesAsync(
            broker.SettingsFile,
            ["create.topic.policy.class.name=RetentionPolicy", "alter.config.policy.class.name=RetentionPolicy"]
        );
        await broker.StartAsync(default);
    }
}
