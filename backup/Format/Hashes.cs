using System.Security.Cryptography;

namespace GitOpsKafka.Backup.Format;

/// <summary>Computes and compares SHA-256 hashes.</summary>
internal static class Hashes
{
    public static string Hex(ReadOnlySpan<byte> data) => Convert.ToHexStringLower(SHA256.HashData(data));

    public static bool Matches(ReadOnlySpan<byte> data, ReadOnlySpan<byte> expected)
    {
        Span<byte> actual = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(data, actual);
        return actual.SequenceEqual(expected);
    }
}
