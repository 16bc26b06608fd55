using System.Collections.Immutable;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Kinds.ExternalClusters.Planning;

/// <summary>How an object on an external server differs from its manifest. Immutable.</summary>
/// <param name="Effects">The writes that remove the differences.</param>
/// <param name="Deltas">The differences that count as drift once the manifest is applied.</param>
internal sealed record Comparison(ImmutableArray<Effect> Effects, ImmutableArray<FieldDelta> Deltas)
{
    public static Comparison Empty { get; } = new([], []);

    /// <summary>Why the writes are not allowed in the mode Manage, or null.</summary>
    public BlockReason? Block { get; init; }

    /// <summary>The rejection of the request for the current state, or null if the state is known.</summary>
    public IRequestFailure? Unreadable { get; init; }

    /// <summary>
    /// A reason of Stalled that describes the state on the server, such as a missing topic, and not a rejected change.
    /// </summary>
    public string? AccurateStall { get; init; }

    /// <summary>Whether the status has values that the server no longer reports.</summary>
    public bool IsStatusOutdated { get; init; }

    /// <summary>The rotation or restart request that the writes fulfill, or null.</summary>
    public string? Rotation { get; init; }
}
