using System.Runtime.InteropServices;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>Bounds the memory and the disk space of the audit index. Immutable.</summary>
/// <param name="ScratchDirectory">See <see cref="AuditIndexOptions.ScratchDirectory"/>.</param>
internal sealed record AuditIndexLimits(string? ScratchDirectory, int MaxEvents)
{
    public const long DefaultMaxScratchBytes = 768L << 20;

    /// <summary>The size of the compressed events at which the index drops the oldest quarter.</summary>
    public long MaxScratchBytes { get; init; } = DefaultMaxScratchBytes;

    /// <summary>Whether the native library loads. It needs glibc 2.34, which RHEL 8, for example, does not have.</summary>
    public bool HasSqlite { get; init; } =
        NativeLibrary.TryLoad("e_sqlite3", typeof(SQLitePCL.SQLite3Provider_e_sqlite3).Assembly, null, out _);
}
