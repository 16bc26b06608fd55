using System.Buffers.Binary;
using System.Text;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Reads the SNI host name from a TLS ClientHello (RFC 8446, 4.1.2, and RFC 6066, 3). All members are pure.
/// </summary>
internal static class TlsClientHello
{
    /// <summary>The length of a TLS record header, in bytes.</summary>
    public const int RecordHeaderLength = 5;

    private const int MessageHeaderLength = 4;
    private const int VersionAndRandomLength = 2 + 32;
    private const int ServerNameType = 0;

    /// <summary>Returns the length of a record's content, in bytes.</summary>
    public static int ReadContentLength(ReadOnlySpan<byte> recordHeader) => ReadUInt16(recordHeader[3..]);

    /// <summary>Returns the host name in a ClientHello, or null if it has none.</summary>
    /// <param name="record">The complete first record of a connection.</param>
    public static string? ReadServerName(ReadOnlySpan<byte> record)
    {
        var rest = record[(RecordHeaderLength + MessageHeaderLength + VersionAndRandomLength)..];
        rest = rest[(1 + rest[0])..]; // session id
        rest = rest[(2 + ReadUInt16(rest))..]; // cipher suites
        rest = rest[(1 + rest[0])..]; // compression methods
        for (rest = rest[2..]; !rest.IsEmpty; rest = rest[(4 + ReadUInt16(rest[2..]))..])
        {
            if (ReadUInt16(rest) == ServerNameType)
            {
                return Encoding.ASCII.GetString(rest.Slice(9, ReadUInt16(rest[7..])));
            }
        }

        return null;
    }

    private static int ReadUInt16(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadUInt16BigEndian(bytes);
}
