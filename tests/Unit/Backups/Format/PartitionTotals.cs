using System.Runtime.InteropServices;
using GitOpsKafka.Backup.Format.Blocks;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

/// <summary>The sum of a partition's blocks at a checkpoint. Immutable.</summary>
/// <param name="RawBytes">The size of the records before compression.</param>
/// <param name="StoredBytes">The size of the download.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct PartitionTotals(long Records, long RawBytes, long StoredBytes)
{
    public PartitionTotals Add(BlockEntry block) =>
        new(Records + block.RecordCount, RawBytes + block.RawLength, StoredBytes + block.Length);
}
