using k8s.Models;

namespace GitOpsKafka.Core.Rendering;

/// <summary>Passes <c>jvm.options</c> to the JVM of a node or a Connect worker.</summary>
internal static class JvmArguments
{
    private const string Variable = "GITOPSKAFKA_JVM_OPTIONS";

    /// <summary>The collectors that Java refuses to combine with G1, which Kafka's scripts select.</summary>
    private static readonly string[] OtherCollectors =
    [
        "-XX:+UseSerialGC",
        "-XX:+UseParallelGC",
        "-XX:+UseZGC",
        "-XX:+UseShenandoahGC",
    ];

    /// <summary>
    /// Returns the line of a start script. Kafka's scripts put <c>KAFKA_OPTS</c> last, where it wins.
    /// </summary>
    public static string Script(JvmOptions? jvm) =>
        jvm?.Options is { Count: > 0 } ? $"export KAFKA_OPTS=\"$KAFKA_OPTS ${{{Variable}:-}}\"\n" : "";

    /// <summary>The options are in a variable, so that no shell reads them as commands.</summary>
    public static IEnumerable<V1EnvVar> Environment(JvmOptions? jvm)
    {
        if (jvm?.Options is not { Count: > 0 } options)
            yield break;
        var all = options.Intersect(OtherCollectors, StringComparer.Ordinal).Any()
            ? options.Prepend("-XX:-UseG1GC")
            : options;
        yield return new V1EnvVar { Name = Variable, Value = EnvironmentText.Literal(string.Join(' ', all)) };
    }
}
