using System.Buffers.Binary;
using System.Net;
using System.Text;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Parses a DNS query with one question and writes its response (RFC 1035, 4.1). All members are pure.
/// </summary>
internal static class DnsMessage
{
    private const int HeaderLength = 12;
    private const ushort TypeA = 1;
    private const ushort ClassInternet = 1;

    // Includes "recursion desired" and "recursion available", which resolvers expect.
    private const ushort AuthoritativeAnswer = 0x8580;
    private const ushort NxDomain = 3;
    private const int TimeToLiveSeconds = 1;
    private const int MaxAnswerRecords = 25; // A message without extensions is limited to 512 bytes.

    /// <summary>
    /// Returns the response to <paramref name="query"/>, or null if it is not a query for exactly one name.
    /// </summary>
    /// <param name="query">The datagram as it was received.</param>
    /// <param name="resolve">
    /// Returns the addresses of a lowercase name without a trailing dot, or none if the name does not exist.
    /// </param>
    public static byte[]? CreateResponse(ReadOnlySpan<byte> query, Func<string, IEnumerable<IPAddress>> resolve)
    {
        if (
            query.Length < HeaderLength
            || query[2] >> 3 != 0
            || BinaryPrimitives.ReadUInt16BigEndian(query[4..]) != 1
            || ReadName(query) is not var (name, end)
            || end + 4 > query.Length
        )
        {
            return null;
        }

        var addresses = resolve(name).Take(MaxAnswerRecords).ToArray();
        var records = BinaryPrimitives.ReadUInt16BigEndian(query[end..]) == TypeA ? addresses : [];
        var response = new byte[end + 4 + (16 * records.Length)];
        query[..(end + 4)].CopyTo(response);
        WriteHeader(response, addresses.Length == 0, records.Length);
        for (var index = 0; index < records.Length; index++)
        {
            WriteAddress(response.AsSpan(end + 4 + (16 * index)), records[index]);
        }

        return response;
    }

    private static (string Name, int End)? ReadName(ReadOnlySpan<byte> query)
    {
        var name = new StringBuilder();
        for (var offset = HeaderLength; offset < query.Length; offset += query[offset] + 1)
        {
            var length = query[offset];
            if (length == 0)
            {
                return (name.ToString(), offset + 1);
            }

            if (length > 63 || offset + 1 + length > query.Length)
            {
                return null;
            }

            _ = name.Append(name.Length == 0 ? "" : ".")
                .Append(Encoding.ASCII.GetString(query.Slice(offset + 1, length)).ToLowerInvariant());
        }

        return null;
    }

    private static void WriteHeader(Span<byte> response, bool isUnknown, int recordCount)
    {
        BinaryPrimitives.WriteUInt16BigEndian(
            response[2..],
            (ushort)(AuthoritativeAnswer | (isUnknown ? NxDomain : 0))
        );
        BinaryPrimitives.WriteUInt16BigEndian(response[6..], (ushort)recordCount);
        response[8..HeaderLength].Clear();
    }

    private static void WriteAddress(Span<byte> record, IPAddress address)
    {
        BinaryPrimitives.WriteUInt16BigEndian(record, 0xC000 | HeaderLength); // A pointer to the name in the question.
        BinaryPrimitives.WriteUInt16BigEndian(record[2..], TypeA);
        BinaryPrimitives.WriteUInt16BigEndian(record[4..], ClassInternet);
        BinaryPrimitives.WriteInt32BigEndian(record[6..], TimeToLiveSeconds);
        BinaryPrimitives.WriteUInt16BigEndian(record[10..], 4);
        address.GetAddressBytes().CopyTo(record[12..]);
    }
}
