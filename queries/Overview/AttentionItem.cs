using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.History;

namespace GitOpsKafka.Queries.Overview;

/// <summary>Why a resource needs attention. The members are in the order of their urgency.</summary>
public enum AttentionType
{
    /// <summary>Git declares the resource, but it was deleted or could not be created.</summary>
    Missing,

    /// <summary>A change failed, the resource is not ready, or a source rejected its newest commit.</summary>
    Failed,

    /// <summary>A health check or a service level objective fails.</summary>
    Unhealthy,
    Blocked,

    /// <summary>The resource was changed outside Git, and that change is not reverted.</summary>
    Drifted,

    /// <summary>The resource has waited unusually long for a worker or for its deletion.</summary>
    Waiting,

    /// <summary>An automatic action is waiting or only recommended, or a volume will soon be full.</summary>
    Advisory,
    Suspended,
}

/// <summary>One resource that needs attention. Immutable.</summary>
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
