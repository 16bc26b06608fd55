using System.Collections.Immutable;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Platform.Kinds.ExternalClusters.Planning;

/// <summary>How a topic or user in an external cluster differs from its manifest. Immutable.</summary>
/// <param name="Effects">The writes that remove the differences.</param>
/// <param name="Deltas">The differences that count as drift once the manifest is applied.</param>
internal sealed record Comparison(ImmutableArray<Effect> Effects, ImmutableArray<FieldDelta> Deltas)
{
    public static Comparison Empty { get; } = new([], []);

    /// <summary>Why the writes are not allowed in the mode Manage, or null.</summary>
    public BlockReason? Block { get; init; }

    /// <summary>The rejection of the request for the current state, or null if the state is known.</summary>
    public KafkaAdminException? Unreadable { get; init; }

    /// <summary>Whether the topic does not exist.</summary>
    public bool IsMissing { get; init; }

    /// <summary>The rotation request that the writes fulfill, or null.</summary>
    public string? Rotation { get; init; }
}
