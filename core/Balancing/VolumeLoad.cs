namespace GitOpsKafka.Core.Balancing;

/// <summary>
/// The bytes in one log directory. They are the sizes of its replicas, because the file system still counts a replica
/// for a minute after it has moved. Immutable.
/// </summary>
/// <param name="Share">The part of the broker's bytes that is proportional to the size of the volume.</param>
public sealed record VolumeLoad(string Path, long Bytes, double Share)
{
    public double Surplus => Bytes - Share;

    /// <returns>Nothing if a directory is offline or has not reported its size.</returns>
    public static ImmutableArray<VolumeLoad> Of(IReadOnlyList<LogDirContents> directories)
    {
        if (directories.Any(directory => directory.LogDir.UsedRatio is null))
            return [];
        var usage = directories.Sum(BytesIn) / directories.Sum(directory => (double)directory.LogDir.TotalBytes);
        return
        [
            .. directories.Select(directory => new VolumeLoad(
                directory.LogDir.Path,
                BytesIn(directory),
                usage * directory.LogDir.TotalBytes
            )),
        ];
    }

    public double Tolerated(BalanceTolerance tolerance) => Math.Max(tolerance.MinBytes, tolerance.Bytes * Share);

    public VolumeLoad After(IEnumerable<LogDirMove> moves) =>
        this with
        {
            Bytes =
                Bytes + moves.Sum(move => (move.To == Path ? move.Bytes : 0) - (move.From == Path ? move.Bytes : 0)),
        };

    private static long BytesIn(LogDirContents directory) =>
        directory.Replicas.Where(replica => !replica.IsFuture).Sum(replica => replica.Bytes);
}
