namespace GitOpsKafka.Cli.Clusters;

/// <summary>The flags of <c>replace</c>. Immutable.</summary>
/// <param name="Node">The ID of a node, or the name of its pod.</param>
internal sealed record ReplaceRequest(string Node, TimeSpan Timeout)
{
    public bool IsConfirmed { get; init; }

    public bool IsDryRun { get; init; }
}
