namespace GitOpsKafka.Backup.Kafka.Codecs;

/// <summary>
/// The compression types in the attributes of a batch. Source: https://kafka.apache.org/documentation/#recordbatch.
/// </summary>
internal static class BatchCodecs
{
    public const int None = 0;
    public const int Gzip = 1;
    public const int Snappy = 2;
    public const int Lz4 = 3;
    public const int Zstandard = 4;

    private static ReadOnlySpan<int> WeakestFirst => [None, Snappy, Lz4, Gzip, Zstandard];

    /// <summary>Returns whether a codec compresses, and this release can decompress it.</summary>
    public static bool IsKnownCompression(int codec) => codec is >= Gzip and <= Zstandard;

    /// <summary>Returns the codec that usually gives the smaller result.</summary>
    public static int Stronger(int first, int second) =>
        WeakestFirst.IndexOf(first) >= WeakestFirst.IndexOf(second) ? first : second;
}
