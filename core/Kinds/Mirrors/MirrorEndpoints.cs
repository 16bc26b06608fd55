namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>How MirrorMaker connects to the source and the target of a mirror. Immutable.</summary>
/// <param name="Settings">The connector settings for both clusters. The values contain credentials.</param>
/// <param name="SourceClusterId">Null while the source does not report its ID.</param>
public sealed record MirrorEndpoints(IReadOnlyDictionary<string, string> Settings, string? SourceClusterId)
{
    /// <summary>The result of <see cref="MirrorSettings.HasOwnTopicDefaults"/> for the target.</summary>
    public bool TargetHasTopicDefaults { get; init; }
}
