namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>The size limit and the description of a request that combines writes. Pure.</summary>
internal static class WriteBatch
{
    /// <summary>
    /// The maximum weight of a request. It is far below the 10,000 metadata records that a KRaft controller writes for
    /// one request, so that a request also finishes within its timeout.
    /// </summary>
    public const int MaxWeight = 4_000;

    /// <summary>Keeps the text of a request at about 1 MB. A broker accepts 100 MiB by default.</summary>
    private const int BytesPerWeight = 256;

    /// <summary>
    /// Returns the weight of a write: its number of metadata records, or more if its strings are long. A broker closes
    /// the connection if a string exceeds the protocol's limit, so a write with such a string is sent alone.
    /// </summary>
    public static int Weight(int records, params IEnumerable<string?> strings)
    {
        var bytes = 0L;
        foreach (var text in strings)
        {
            var length = Encoding.UTF8.GetByteCount(text ?? "");
            if (length > short.MaxValue)
                return MaxWeight;
            bytes += length;
        }

        return (int)Math.Clamp(Math.Max(records, bytes / BytesPerWeight), 1, MaxWeight);
    }

    /// <summary>Describes a request in the message of a failure that concerns all of its writes.</summary>
    /// <param name="operation">The description for several writes, such as <c>add ACLs</c>.</param>
    public static string Describe(IReadOnlyList<IBatchedWrite> writes, string operation) =>
        writes is [var only] ? only.Operation : $"{operation} (one request for {writes.Count} changes)";
}
