using System.ComponentModel;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>The parameters of a <see cref="DelayedDeletionOperation"/>. Immutable.</summary>
public sealed record DelayedDeletionParameters
{
    [Description("Time before which the object is not deleted.")]
    public DateTimeOffset Deadline { get; init; }
}
