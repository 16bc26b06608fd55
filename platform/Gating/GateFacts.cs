using System.Collections.Immutable;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Gating;

/// <summary>The input of the <see cref="EffectGate"/>. No default value stops an effect. Immutable.</summary>
public sealed record GateFacts
{
    public static GateFacts None { get; } = new();

    public bool IsCanceled { get; init; }

    /// <summary>Why a revert of the request may not have reached this worker.</summary>
    public string? Staleness { get; init; }

    public ResourceKey? SuspendedResource { get; init; }

    public ResourceKey? SuspendedSource { get; init; }

    public bool IsReconcilerPaused { get; init; }

    /// <summary>Whether a newer change of the resource is queued.</summary>
    public bool IsSuperseded { get; init; }

    /// <summary>The source of the change, if its newest commit is unread or rejected.</summary>
    public ResourceKey? UnreadSource { get; init; }

    /// <summary>Why the newest commit may no longer contain the change.</summary>
    public string? Doubt { get; init; }

    public Hold? Restore { get; init; }

    /// <summary>What needs an approval, and how to give it.</summary>
    public string? MissingApproval { get; init; }

    /// <summary>Whether the cluster has <see cref="MetadataKeys.Paused"/>.</summary>
    public bool IsPaused { get; init; }

    /// <summary>The pods in <see cref="MetadataKeys.Hold"/>.</summary>
    public ImmutableArray<string> HeldPods { get; init; } = [];

    /// <summary>The recovery that an error budget needs, as a phrase that follows "waiting for".</summary>
    public string? BudgetWait { get; init; }

    public bool IsOutsideWindow { get; init; }
}
