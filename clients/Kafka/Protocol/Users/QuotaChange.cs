namespace GitOpsKafka.Clients.Kafka.Protocol.Users;

/// <summary>The new limits of one quota entity. Immutable.</summary>
/// <param name="Limits">A null limit is removed.</param>
internal sealed record QuotaChange(QuotaEntity Entity, QuotaLimits Limits) : IBatchedWrite
{
    /// <summary>The controller writes at most one record for each limit.</summary>
    private const int MaxRecords = 5;

    public string Name => string.Join(", ", EntityParts().Select(part => $"{part.Type} {part.Name ?? "(default)"}"));

    public string Operation => $"set the quota for {Name}";

    public int Weight => WriteBatch.Weight(MaxRecords, Name);

    /// <summary>Returns the entity as the protocol encodes it. A null name selects the default quota.</summary>
    public List<(string Type, string? Name)> EntityParts()
    {
        var parts = new List<(string Type, string? Name)>();
        if (Entity.User is { } user)
            parts.Add((QuotasMessage.User, user.Value));
        if (Entity.ClientId is { } client)
            parts.Add((QuotasMessage.ClientId, client.Value));
        if (Entity.Ip is { } address)
            parts.Add((QuotasMessage.Ip, address.Value));
        return parts;
    }
}
