namespace GitOpsKafka.Platform.Kinds.Clusters.Status;

/// <summary>
/// Compares Kafka versions numerically, so 4.10.0 follows 4.9.0. Text that is not a version sorts first.
/// </summary>
internal sealed class KafkaVersionComparer : IComparer<string>
{
    public static KafkaVersionComparer Instance { get; } = new();

    public int Compare(string? x, string? y) => Comparer<Version?>.Default.Compare(Parse(x), Parse(y));

    private static Version? Parse(string? text)
    {
        if (!Version.TryParse(text?.TrimStart(RunningVersion.NewerThanPrefix), out var version))
            return null;
        return text![0] == RunningVersion.NewerThanPrefix
            ? new Version(version.Major, version.Minor, int.MaxValue)
            : version;
    }
}
