namespace GitOpsKafka.Reconciler.Git.Protocol;

/// <summary>Writes the pkt-line format. See https://git-scm.com/docs/protocol-common.</summary>
internal static class PacketLine
{
    /// <summary>The packet that ends a section.</summary>
    public static ReadOnlySpan<byte> Flush => "0000"u8;

    public static byte[] Encode(string line) =>
        Encoding.UTF8.GetBytes($"{Encoding.UTF8.GetByteCount(line) + 4:x4}{line}");
}
