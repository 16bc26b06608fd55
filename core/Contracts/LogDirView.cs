namespace GitOpsKafka.Core.Contracts;

/// <summary>A log directory of a broker and the file system that contains it. Immutable. Source: KIP-827.</summary>
/// <param name="TotalBytes">
/// The size of the file system. If the directory has its own volume, this is the size of that volume.
/// </param>
/// <param name="IsOffline">Whether the broker cannot write to the directory.</param>
public sealed record LogDirView(string Path, long TotalBytes, long UsableBytes, bool IsOffline)
{
    /// <summary>The used part of the file system, from 0 (empty) to 1 (full); null if the size is not known.</summary>
    public double? UsedRatio => IsOffline || TotalBytes <= 0 ? null : 1 - ((double)UsableBytes / TotalBytes);
}
