using System.Buffers.Binary;

namespace GitOpsKafka.Tests.Support.Tracing;

/// <summary>
/// A span as a collector receives it. The field numbers are those of
/// https://github.com/open-telemetry/opentelemetry-proto/blob/main/opentelemetry/proto/trace/v1/trace.proto.
/// </summary>
/// <param name="ParentId">Empty for the root of a trace.</param>
/// <param name="Error">The description of an error status; null for any other status.</param>
internal sealed record OtlpSpan(
    string Service,
    string TraceId,
    string Id,
    string ParentId,
    string Name,
    IReadOnlyDictionary<string, string> Attributes,
    IReadOnlyList<string> Events,
    IReadOnlyList<string> LinkedIds,
    string? Error
)
{
    private const ulong ErrorCode = 2;

    /// <summary>Decodes an <c>ExportTraceServiceRequest</c>.</summary>
    public static IEnumerable<OtlpSpan> Decode(byte[] request) =>
        from resourceSpans in new Message(request).Messages(1)
        let service = ReadAttributes(resourceSpans.Messages(1).Single(), 1)["service.name"]
        from scopeSpans in resourceSpans.Messages(2)
        from span in scopeSpans.Messages(2)
        select new OtlpSpan(
            service,
            span.Hex(1),
            span.Hex(2),
            span.Hex(4),
            span.Text(5),
            ReadAttributes(span, 9),
            [.. span.Messages(11).Select(spanEvent => spanEvent.Text(2))],
            [.. span.Messages(13).Select(link => link.Hex(2))],
            span.Messages(15).SingleOrDefault(status => status.Number(3) == ErrorCode)?.Text(2)
        );

    public string? Attribute(string name) => Attributes.GetValueOrDefault(name);

    private static Dictionary<string, string> ReadAttributes(Message owner, int field) =>
        owner.Messages(field).ToDictionary(pair => pair.Text(1), pair => ReadValue(pair.Messages(2).Single()));

    private static string ReadValue(Message value) =>
        value.Number(3)?.ToString(CultureInfo.InvariantCulture) ?? value.Text(1);

    /// <summary>The fields of a message in the wire format (https://protobuf.dev/programming-guides/encoding/).</summary>
    private sealed class Message
    {
        private readonly List<(int Field, byte[] Bytes)> _fields = [];

        public Message(byte[] bytes)
        {
            using var reader = new BinaryReader(new MemoryStream(bytes));
            while (reader.BaseStream.Position < bytes.Length)
            {
                var tag = reader.Read7BitEncodedInt();
                var value = (tag & 7) switch
                {
                    0 => BitConverter.GetBytes(reader.Read7BitEncodedInt64()),
                    1 => reader.ReadBytes(8),
                    2 => reader.ReadBytes(reader.Read7BitEncodedInt()),
                    5 => reader.ReadBytes(4),
                    _ => throw new FormatException($"unknown wire type in tag {tag}"),
                };
                _fields.Add((tag >> 3, value));
            }
        }

        public IEnumerable<Message> Messages(int field) => Values(field).Select(value => new Message(value));

        public string Text(int field) => Encoding.UTF8.GetString(Values(field).SingleOrDefault([]));

        public string Hex(int field) => Convert.ToHexStringLower(Values(field).SingleOrDefault([]));

        public ulong? Number(int field) =>
            Values(field).SingleOrDefault() is { } value ? BinaryPrimitives.ReadUInt64LittleEndian(value) : null;

        private IEnumerable<byte[]> Values(int field) =>
            _fields.Where(entry => entry.Field == field).Select(entry => entry.Bytes);
    }
}
