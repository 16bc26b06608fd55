using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Commands;

/// <summary>The arguments of <c>validate</c>. Immutable.</summary>
/// <param name="Among">
/// The folder whose manifests are the context for the named files; null to validate the named files alone.
/// </param>
/// <param name="Revision">Null for the working tree.</param>
/// <param name="Namespace">The namespace of manifests without one; null if each must specify one.</param>
internal sealed record ValidateRequest(
    string[] Paths,
    string? Among,
    string? Revision,
    string? Namespace,
    bool IsStrict,
    string Format
)
{
    /// <summary>Whether the skipped documents are listed.</summary>
    public bool IsVerbose { get; init; }

    /// <summary>The revision whose resources already exist; null if none does.</summary>
    public string? Base { get; init; }

    public HelmOptions Helm { get; init; } = new();
}
