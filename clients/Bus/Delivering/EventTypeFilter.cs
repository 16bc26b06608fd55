namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// Selects events by their CloudEvents type. Most events in the topic are the workers' own progress and outcomes, and
/// this class recognizes them without parsing. Immutable.
/// </summary>
internal sealed class EventTypeFilter(IReadOnlyList<string> types)
{
    private readonly byte[][] _encodedTypes = [.. types.Select(type => Encoding.UTF8.GetBytes(type))];

    private static ReadOnlySpan<byte> TypeMember => ",\"type\":\""u8;

    public bool Includes(string type) => types.Contains(type, StringComparer.Ordinal);

    /// <summary>
    /// Returns true if the record certainly is not an event of a selected type. The attributes of a published event are
    /// sorted, so <c>type</c> is the last one. A record in any other form must be decoded.
    /// </summary>
    public bool CanSkip(ReadOnlySpan<byte> record)
    {
        if (!record.EndsWith("\"}"u8))
            return false;
        var body = record[..^2];
        var typeStart = body.LastIndexOf((byte)'"') + 1;
        var type = body[typeStart..];
        if (!body[..typeStart].EndsWith(TypeMember) || type.Contains((byte)'\\'))
            return false;
        foreach (var selected in _encodedTypes)
        {
            if (type.SequenceEqual(selected))
                return false;
        }

        return true;
    }
}
