namespace GitOpsKafka.Platform.Rules;

/// <summary>
/// Compares topic names as they appear in Kafka's metrics, where a dot becomes an underscore. Thread-safe.
/// </summary>
internal sealed class MetricNameComparer : IEqualityComparer<string>
{
    public static MetricNameComparer Instance { get; } = new();

    public bool Equals(string? x, string? y)
    {
        if (x is null || y is null || x.Length != y.Length)
            return x is null && y is null;
        // Compare without allocating strings, because each write of a topic compares it with all other topics of the
        // cluster.
        for (var index = 0; index < x.Length; index++)
        {
            if (Normalize(x[index]) != Normalize(y[index]))
                return false;
        }

        return true;
    }

    public int GetHashCode(string obj) => obj.Replace('.', '_').GetHashCode(StringComparison.Ordinal);

    private static char Normalize(char character) => character == '.' ? '_' : character;
}
