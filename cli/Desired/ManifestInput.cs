using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Desired;

/// <summary>The contents of the paths that the user named. Immutable.</summary>
/// <param name="Files">The files that were read, valid or not.</param>
/// <param name="Problems">The errors in folders and files that were found before any YAML was parsed.</param>
/// <param name="Warnings">The warnings that were found before any YAML was parsed.</param>
/// <param name="Unreadable">
/// A message for each path that is missing or unreadable. The contents of these paths are unknown.
/// </param>
/// <param name="IsWhole">
/// Whether whole folders or standard input were read. If so, a resource that is not in the input is assumed not to
/// exist.
/// </param>
internal sealed record ManifestInput(
    ImmutableArray<ManifestFile> Files,
    ImmutableArray<ManifestError> Problems,
    ImmutableArray<ManifestError> Warnings,
    ImmutableArray<string> Unreadable,
    bool IsWhole
)
{
    /// <summary>The kustomizations and charts. Each successful render is one of the <see cref="Files"/>.</summary>
    public ImmutableArray<RenderedFolder> Renders { get; init; } = [];

    /// <summary>The files and folders that were skipped. They have not been read.</summary>
    public ImmutableArray<SkippedEntry> Ignored { get; init; } = [];

    /// <summary>The resources that count as applied, whose existing violations only warn; null for none.</summary>
    public ObservedState? Existing { get; init; }

    public int Resources => Files.Sum(file => file.Resources.Length);

    /// <summary>The names of all files that the renders read.</summary>
    public IEnumerable<string> RenderInputs => Renders.SelectMany(InputsOf);

    public static IEnumerable<string> InputsOf(RenderedFolder render) =>
        render.Job.Inputs.Values.Select(file => file.DisplayPath).Append(render.Name);

    /// <summary>Moves an error in rendered output to the file that causes it.</summary>
    public ManifestError Locate(ManifestError error) => RenderedFolder.Locate(error, Renders);

    /// <summary>Replaces a line of rendered output, which users never see, with a place in their files.</summary>
    public DesiredResource WithSourceLocation(DesiredResource desired)
    {
        var colon = desired.Location.LastIndexOf(':');
        if (colon < 0 || !int.TryParse(desired.Location.AsSpan(colon + 1), CultureInfo.InvariantCulture, out var line))
            return desired;
        var place = Locate(new ManifestError(desired.Location[..colon], line, 1, null, "", ""));
        return desired with { Location = place.Line > 0 ? $"{place.File}:{place.Line}" : place.File };
    }
}
