namespace GitOpsKafka.Core.Contracts;

/// <summary>
/// The clients that a quota applies to: those of a user, those with a client id, those with both, or those that connect
/// from an address. A null part is not matched on. Immutable, with value equality. Source: KIP-546.
/// </summary>
public sealed record QuotaEntity
{
    public QuotaName? User { get; init; }

    public QuotaName? ClientId { get; init; }

    /// <summary>An IP address or a host name. It cannot be combined with the other parts.</summary>
    public QuotaName? Ip { get; init; }

    /// <summary>Returns text such as <c>the default user with client ID "etl"</c>.</summary>
    public string Describe()
    {
        (string Type, QuotaName? Name)[] parts = [("user", User), ("client ID", ClientId), ("IP", Ip)];
        return string.Join(
            " with ",
            parts
                .Where(part => part.Name is not null)
                .Select(part => part.Name!.Value is { } name ? $"{part.Type} \"{name}\"" : $"the default {part.Type}")
        );
    }
}

/// <summary>The name in one part of a quota entity. Immutable.</summary>
/// <param name="Value">Null for the default, which applies to every name that has no quota of its own.</param>
public sealed record QuotaName(string? Value)
{
    public static QuotaName Default { get; } = new(Value: null);
}
