namespace GitOpsKafka.Cli.Import;

/// <summary>A resource to write. Its spec must not be modified after the source has returned it.</summary>
/// <param name="Name">A valid resource name. <see cref="ResourceNames"/> derives one from any text.</param>
/// <param name="Spec">The fields in any order. It may contain nulls, defaults and empty lists.</param>
internal sealed record ImportedManifest(string Kind, string Namespace, string Name, JsonObject Spec)
{
    public IReadOnlyDictionary<string, string> Labels { get; init; } = ImmutableDictionary<string, string>.Empty;

    public IReadOnlyDictionary<string, string> Annotations { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The comments at the top of the file, without the number sign. They may contain any text.</summary>
    public IReadOnlyList<string> Comments { get; init; } = [];

    /// <summary>The fields of the spec that the source could not determine, so that existing values stay.</summary>
    public IReadOnlyList<string> UnknownFields { get; init; } = [];

    /// <summary>Returns whether an external cluster has a quota only if this manifest lists it.</summary>
    public Func<QuotaEntity, bool> CoversQuota { get; init; } = static _ => false;

    /// <summary>The file that already declares the resource, relative to the output directory; null if none.</summary>
    public string? ExistingPath { get; init; }

    /// <summary>Whether that file has the same resource already, although its text may differ.</summary>
    public bool IsUpToDate { get; init; }

    /// <summary>Whether that file must not be replaced, because it has further documents.</summary>
    public bool SharesFile { get; init; }
}
