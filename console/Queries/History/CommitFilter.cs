namespace GitOpsKafka.Queries.History;

/// <summary>Selects commits. A null property matches every commit. Immutable.</summary>
public sealed record CommitFilter
{
    public ResourceKey? Source { get; init; }

    /// <summary>The namespace of the source, or of one of the commit's changes.</summary>
    public string? Namespace { get; init; }

    /// <summary>A prefix of the SHA.</summary>
    public string? Sha { get; init; }

    /// <summary>A prefix of the SHA, or a part of the author or of the message's first line, in any case.</summary>
    public string? Text { get; init; }

    public CommitState? State { get; init; }
}
