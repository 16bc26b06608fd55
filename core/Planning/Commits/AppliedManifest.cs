using System.ComponentModel;

namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>
/// The record in a status of how the manifest of a resource was applied. A status follows the write of its resource, so
/// the record names its manifest and counts only while the resource has it. An unknown value is empty and not absent,
/// because two field managers write the record, and neither can remove a field of the other. Immutable. See decision
/// 0001.
/// </summary>
public sealed record AppliedManifest
{
    /// <summary>The name of the field in a status.</summary>
    public const string Field = "lastApplied";

    internal const string FieldDescription = "The origin of the last applied manifest. An unknown value is empty.";

    [Description("The hash of the manifest.")]
    public string ManifestHash { get; init; } = "";

    [Description("The label of the source that has applied the manifest. Empty outside Git.")]
    public string Source { get; init; } = "";

    [Description("The ID of the change that last wrote the resource.")]
    public string ChangeId { get; init; } = "";

    [Description("The commit that last changed the manifest. It can be older than status.commit.")]
    public string ChangedIn { get; init; } = "";

    [Description("The URL of the repository, if it is on a Git host.")]
    public string Repository { get; init; } = "";

    [Description("The branch or tag of the repository.")]
    public string Branch { get; init; } = "";

    [Description("The path of the manifest in the repository. For a rendered resource, its kustomization or chart.")]
    public string File { get; init; } = "";

    [Description("A commit that has the manifest in that file.")]
    public string FileCommit { get; init; } = "";

    /// <summary>Returns the record of the manifest that a resource has, or null if its status lacks it.</summary>
    public static AppliedManifest? Of(KubeObject live) =>
        StoredIn(live) is { } stored && stored.Describes(live) ? stored : null;

    /// <summary>Returns the record in a status, which may be that of an earlier manifest.</summary>
    public static AppliedManifest? StoredIn(KubeObject live) => live.Status.Read<AppliedManifest>(Field);

    /// <summary>Returns the SHA of the commit that last changed a live resource, or null if it is unknown.</summary>
    public static string? LastChangeOf(KubeObject live) => Of(live)?.ChangedIn is { Length: > 0 } sha ? sha : null;

    /// <summary>Returns the commit to show for a resource: its last change, or else its last applied commit.</summary>
    public static string? ShownCommitOf(KubeObject live) => LastChangeOf(live) ?? live.Annotation(MetadataKeys.Commit);

    /// <summary>Returns a record that only names the manifest of a resource.</summary>
    public static AppliedManifest For(KubeObject live) =>
        new()
        {
            ManifestHash = live.Annotation(MetadataKeys.DesiredHash) ?? "",
            Source = live.Label(MetadataKeys.Source) ?? "",
        };

    /// <summary>Returns the record that a change must store, or null if the resource lacks its manifest.</summary>
    /// <param name="stored">The record that the resource has; null if it has none.</param>
    /// <param name="hasWritten">Whether this run of the change has written the resource.</param>
    public static AppliedManifest? Next(
        AppliedManifest? stored,
        KubeObject live,
        PlatformEvent.ChangeRequested request,
        DesiredResource desired,
        bool hasWritten
    )
    {
        var cause = request.Cause;
        var next = For(live);
        if (next.ManifestHash != desired.Hash || next.Source != (desired.IsUnmanaged ? "" : cause.Commit.SourceLabel))
            return null;

        // A run that is interrupted after its write leaves the record of the previous manifest, or none after a
        // creation. Any other missing record was lost in a restore, so this change did not write the manifest.
        var isCreation = request.Operation == ChangeOperation.Create || cause.LastChangeSha is not null;
        var wasInterrupted = stored is null ? isCreation : !stored.Describes(live);
        if (stored is not null && !wasInterrupted)
            next = stored;
        if (hasWritten || wasInterrupted)
        {
            // Reverting drift applies the same manifest again, so it keeps the commit that changed it.
            var changedIn = cause.IsCausedByCommit ? cause.Commit.Sha : cause.LastChangeSha ?? next.ChangedIn;
            next = next with { ChangeId = request.ChangeId, ChangedIn = changedIn };
        }

        var commit = cause.ActiveCommit;
        if (request.File is { } file && (hasWritten || file != next.File))
            next = next with
            {
                Repository = commit.Repository,
                Branch = commit.Branch,
                File = file,
                FileCommit = commit.Sha,
            };
        return next;
    }

    public bool Describes(KubeObject live) =>
        ManifestHash == (live.Annotation(MetadataKeys.DesiredHash) ?? "")
        && Source == (live.Label(MetadataKeys.Source) ?? "");
}
