using GitOpsKafka.Cli.Import.Writing;

namespace GitOpsKafka.Cli.Import;

/// <summary>
/// The manifests that the output directory contains before an import. They reveal what has disappeared from a server,
/// and they have the protections that no server can report. Immutable.
/// </summary>
internal sealed class ExistingManifests
{
    private const string ClusterId = "clusterId";

    private readonly List<(string Path, DesiredResource Resource)> _manifests;
    private readonly List<ManifestError> _errors;
    private readonly HashSet<string> _sharedFiles;

    private ExistingManifests(List<ManifestFile> files)
    {
        _manifests = [.. files.SelectMany(file => file.Resources.Select(resource => (file.File, resource)))];
        _errors = [.. files.SelectMany(file => file.Errors.Take(1))];
        _sharedFiles = files
            .Where(file => file.Documents.Length + file.Skipped.Length > 1)
            .Select(file => file.File)
            .ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>Reads the YAML files below a directory. It skips hidden entries and symbolic links.</summary>
    /// <param name="defaultNamespace">The namespace of the manifests that leave it to Kustomize or the source.</param>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static ExistingManifests Read(string directory, string? defaultNamespace)
    {
        if (!Directory.Exists(directory))
            return new ExistingManifests([]);
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint,
        };
        var limits = ManifestLimits.Default with { DefaultNamespace = defaultNamespace };
        var files = Directory
            .EnumerateFiles(directory, "*", options)
            .Where(file => Path.GetExtension(file) is ".yaml" or ".yml")
            .Where(file => new FileInfo(file).Length <= ManifestLimits.Default.MaxFileBytes)
            .Order(StringComparer.Ordinal)
            .Select(file =>
                ManifestParser.Parse(
                    Path.GetRelativePath(directory, file).Replace(Path.DirectorySeparatorChar, '/'),
                    File.ReadAllBytes(file),
                    limits
                )
            );
        return new ExistingManifests([.. files]);
    }

    /// <exception cref="CommandException">A file has an error, so its protections are unknown.</exception>
    public void CheckCanOverwrite(IEnumerable<string> paths)
    {
        if (_errors.IntersectBy(paths, error => error.File, StringComparer.Ordinal).FirstOrDefault() is not { } first)
            return;
        throw new CommandException(
            $"{first}; no file was written, because --overwrite could drop the protections of this manifest; correct "
                + "or delete the file"
        );
    }

    /// <summary>
    /// Gives the new manifests the names, files and protections of the existing ones that declare the same, and records
    /// the objects that are missing.
    /// </summary>
    /// <exception cref="CommandException">A manifest pins another cluster ID than the imported cluster has.</exception>
    public void MergeInto(ImportResult result)
    {
        if (_manifests.Count == 0)
            return;
        var entries = _manifests.ConvertAll(existing => ToEntry(existing.Path, existing.Resource));
        var byObject = entries.ToLookup(entry => entry.Declared);
        var byKey = entries.ToLookup(entry => KeyOf(entry.Manifest));
        var manifests = result.Manifests.ToList();
        result.Manifests.Clear();
        foreach (var imported in manifests)
        {
            var declared = DeclaredObject.Of(imported);
            var namesake = byKey[KeyOf(imported)].FirstOrDefault();
            var same = declared is null ? null : byObject[declared].MinBy(entry => entry == namesake ? 0 : 1);
            if (same is not null && same.Manifest.Namespace != imported.Namespace)
                result.Notes.Add($"{same.Path} declares \"{declared!.Name}\" in another namespace, so it was skipped.");
            else
                result.Manifests.Add(Adopt(imported, declared, same ?? namesake, result));
        }

        result.Missing.AddRange(
            from existing in _manifests
            let resource = existing.Resource.Value
            from listing in result.Listings
            let name = listing.NameOf(resource)
            where name is not null && ResourceKinds.ParentOf(existing.Resource.Manifest) == listing.Server
            where listing.IsMissing(name)
            select new MissingObject(existing.Path, $"{listing.Noun} \"{name}\"")
        );
    }

    private ImportedManifest Adopt(
        ImportedManifest imported,
        DeclaredObject? declared,
        Entry? existing,
        ImportResult result
    )
    {
        if (existing is null)
            return imported;

        // Replacing the manifest of another object would stop declaring that object.
        if (declared is not null && declared.Name != existing.Declared?.Name)
            return declared.Rename(imported, ResourceNames.Hashed($"{declared.Name}/{declared.Kind}"));

        CheckClusterId(imported, existing.Path, existing.Resource);
        var merged = ManifestMerger.Merge(
            declared?.Rename(imported, existing.Manifest.Name) ?? imported,
            existing.Manifest
        );
        var sharesFile = _sharedFiles.Contains(existing.Path);
        var isUpToDate =
            (sharesFile || merged.Name != imported.Name)
            && JsonElement.DeepEquals(ManifestTidier.Tidy(merged), ManifestTidier.Tidy(existing.Manifest));
        if (sharesFile && !isUpToDate)
        {
            result.Notes.Add(
                $"{merged.Kind} {merged.Name} differs from its manifest in {existing.Path}. That file has several "
                    + "documents, so --overwrite does not replace it. Edit it, or move the manifest to its own file."
            );
        }

        return merged with
        {
            ExistingPath = existing.Path,
            SharesFile = sharesFile,
            IsUpToDate = isUpToDate,
        };
    }

    private static Entry ToEntry(string path, DesiredResource resource)
    {
        var spec = resource.Manifest.ToNode()["spec"] as JsonObject ?? [];
        var manifest = new ImportedManifest(resource.Key.Kind, resource.Key.Namespace, resource.Key.Name, spec)
        {
            Labels = resource.Value.Metadata.Labels,
            Annotations = resource.Value.Metadata.Annotations,
        };
        return new Entry(path, resource, manifest, DeclaredObject.Of(manifest));
    }

    private static (string Kind, string Namespace, string Name) KeyOf(ImportedManifest manifest) =>
        (manifest.Kind, manifest.Namespace, manifest.Name);

    /// <summary>The topics of another cluster would otherwise be created in the cluster that is pinned.</summary>
    private static void CheckClusterId(ImportedManifest imported, string path, DesiredResource existing)
    {
        var pinned = existing.Manifest.At("spec", ClusterId)?.GetString();
        var actual = imported.Spec[ClusterId]?.ToString();
        if (pinned is null || actual is null || pinned == actual)
            return;
        throw new CommandException(
            $"{path} pins the cluster ID {pinned}, but the imported cluster has the ID {actual}, so no file was "
                + "written; check the address, import into another directory, or set spec.clusterId in that file "
                + "if the cluster was replaced"
        );
    }

    /// <param name="Manifest">The resource in the form of an imported one.</param>
    private sealed record Entry(
        string Path,
        DesiredResource Resource,
        ImportedManifest Manifest,
        DeclaredObject? Declared
    );
}
