using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.History;

namespace GitOpsKafka.Queries.Overview;

/// <summary>One resource that needs attention or is in progress. Immutable.</summary>
/// <param name="Findings">At least one. The first is the one that determines the type.</param>
public sealed record AttentionItem(ResourceKey Resource, AttentionType Type, ImmutableArray<StatusFinding> Findings)
{
    public StatusLevel Level => LevelOf(Type);

    /// <summary>When the problem began; null if that is unknown.</summary>
    public DateTimeOffset? Since => Findings[0].Since;

    /// <summary>False if the resource is missing, or if its creation is blocked.</summary>
    public bool Exists { get; init; } = true;

    /// <summary>The blocked change; null if there is none, or if the audit log does not have it.</summary>
    public ChangeItem? BlockedChange { get; init; }

    public static StatusLevel LevelOf(AttentionType type) =>
        type <= AttentionType.Blocked ? StatusLevel.Error : StatusLevel.Warning;
}
