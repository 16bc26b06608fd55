namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>Formats timestamps as the API server does: in UTC, with whole seconds.</summary>
internal static class Timestamps
{
    public static string Format(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
}
