using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.ExternalServices;

/// <summary>The status of an <see cref="ExternalSchemaRegistry"/>. Immutable.</summary>
public sealed record ExternalRegistryStatus : ExternalServiceStatus
{
    [Description(HighestSchemaId.ListDescription)]
    public IReadOnlyList<HighestSchemaId>? HighestIds { get; init; }

    [Description(IdLossAcceptances.Description)]
    public IReadOnlyList<string>? AcceptedIdLosses { get; init; }
}
