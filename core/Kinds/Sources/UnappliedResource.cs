using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>A resource that is not known to match the active commit. Immutable.</summary>
public sealed record UnappliedResource
{
    /// <summary>With <see cref="MaxMessageLength"/>, this limits the size of a status.</summary>
    public const int MaxListed = 50;

    private const int MaxMessageLength = 600;

    [Description("The kind, namespace and name of the resource.")]
    public string Resource { get; init; } = "";

    [Description("The reason of the block, the failure or the wait.")]
    public string Reason { get; init; } = "";

    [Description("The explanation of a block or a failure. Absent while the change is pending.")]
    public string? Message { get; init; }

    /// <param name="isStalled">Whether no change of the commit is pending any more.</param>
    public static UnappliedResource Of(ResourceKey key, RemainingWork work, bool isStalled) =>
        new()
        {
            Resource = key.ToString(),
            Reason = work.Reason.Code,
            // The message of a pending change differs with each step, which would cause a write each time.
            Message =
                isStalled || work.IsRejected
                    ? string.Concat(work.Reason.Explanation.EnumerateRunes().Take(MaxMessageLength))
                    : null,
        };
}
