using System.Buffers;

namespace GitOpsKafka.Backup.Format;

/// <summary>Pools the buffers of blocks and packs.</summary>
internal static class Buffers
{
    /// <summary>
    /// The shared pool of .NET keeps one array of each size for each thread. Buffers are returned on any thread of the
    /// thread pool, so it would keep hundreds of MiB in idle packs.
    /// </summary>
    public static ArrayPool<byte> Pool { get; } = ArrayPool<byte>.Create(16 * 1024 * 1024, maxArraysPerBucket: 8);
}
