using System.Buffers;
using Microsoft.AspNetCore.Connections;

namespace GitOpsKafka.Webhook.Serving;

/// <summary>
/// The memory pool into which Kestrel reads requests. Kestrel's own buffers are 4 KiB, so a typical review of 40 KiB
/// would take ten reads. Thread-safe.
/// </summary>
internal sealed class ReviewMemoryPool : MemoryPool<byte>, IMemoryPoolFactory<byte>
{
    private const int MinBufferBytes = 64 << 10;

    public override int MaxBufferSize => Shared.MaxBufferSize;

    public override IMemoryOwner<byte> Rent(int minBufferSize = -1) =>
        Shared.Rent(Math.Max(minBufferSize, MinBufferBytes));

    public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => this;

    protected override void Dispose(bool disposing)
    {
        // The arrays belong to the shared pool, so there is nothing to dispose.
    }
}
