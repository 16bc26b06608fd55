using GitOpsKafka.Platform.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Platform.Kinds.Clusters.Volumes;

/// <summary>What the start script found wrong with a volume before the node last crashed. Immutable.</summary>
/// <param name="IsFull">Whether the volume is full. Otherwise it has failed.</param>
public sealed record VolumeReport(int Volume, bool IsFull)
{
    /// <returns>Null unless the text is a termination message of the start script.</returns>
    internal static VolumeReport? Parse(string? message) =>
        message?.TrimEnd().Split(' ', 3) is ["volume", var name, ("is full" or "has failed") and var state]
        && NodeRoleView.VolumeIdOf(name) is { } id
            ? new VolumeReport(id, IsFull: state == "is full")
            : null;
}
