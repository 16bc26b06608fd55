using System.Diagnostics.CodeAnalysis;

namespace GitOpsKafka.Core.Resources;

/// <summary>The parts of the Kubernetes object metadata that validation and planning use. Immutable.</summary>
public sealed record ResourceMetadata
{
    public string Name { get; init; } = "";

    public string Namespace { get; init; } = "";

    /// <summary>The labels. Null is read as empty, as in Kubernetes.</summary>
    [AllowNull]
    public IReadOnlyDictionary<string, string> Labels
    {
        get;
        init => field = value ?? Empty;
    } = Empty;

    /// <summary>The annotations. As with <see cref="Labels"/>, null is read as empty.</summary>
    [AllowNull]
    public IReadOnlyDictionary<string, string> Annotations
    {
        get;
        init => field = value ?? Empty;
    } = Empty;

    public string? Uid { get; init; }

    /// <summary>
    /// The number that increases with each change of <c>spec</c>. It is 0 if the object has not been created yet.
    /// </summary>
    public long Generation { get; init; }

    /// <summary>The time at which deletion was requested, or null if the object is not being deleted.</summary>
    public DateTimeOffset? DeletionTimestamp { get; init; }

    private static readonly IReadOnlyDictionary<string, string> Empty = new Dictionary<string, string>();
}
