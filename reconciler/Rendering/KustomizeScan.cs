using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>
/// Collects the files that a kustomization reads, and rejects remote references, plugins and paths outside the
/// repository. Kustomize has no option to work offline, so this scan is the guard. The tool receives each kustomization
/// and plugin configuration as rewritten from the scanned tree, so a difference between YAML parsers cannot hide a
/// reference.
/// </summary>
internal sealed class KustomizeScan(RenderJob job)
{
    private static readonly string[] PluginFields = ["generators", "transformers", "validators"];

    private readonly HashSet<string> _scanned = new(StringComparer.Ordinal);
    private readonly HashSet<string> _inProgress = new(StringComparer.Ordinal);

    public static RenderJob Of(RepositoryEntry marker, GitSourceOptions options)
    {
        var build = new RenderJob(RenderJob.Kustomize, marker, options);
        build.Arguments.AddRange(["build", "./" + RenderJob.StagedPath(build.Folder.Path)]);
        new KustomizeScan(build).ScanFolder(build.Folder, null);
        return build;
    }

    /// <param name="pluginUser">
    /// The kustomization that uses the folder's resources as plugin configurations, if any.
    /// </param>
    private void ScanFolder(RepositoryEntry folder, KustomizeFile? pluginUser)
    {
        if (_inProgress.Contains(folder.Path) || _inProgress.Count > ManifestTree.MaxDepth)
        {
            job.Reject(
                folder,
                GitRule.RenderFailed,
                $"the kustomization includes itself, or has more than {ManifestTree.MaxDepth} levels of bases: "
                    + "remove the reference"
            );
            return;
        }

        // Plugin configurations resolve paths from the kustomization that uses them, so each use is scanned.
        if (job.IsFull || !_scanned.Add($"{folder.Path}\0{pluginUser?.Folder.Path ?? "/"}"))
            return;
        var names = RenderMarker.Kustomizations.Where(name => folder.Child(name) is not null).ToList();
        if (names.Count != 1)
        {
            job.Reject(
                folder,
                GitRule.RenderFailed,
                $"the folder is used as a kustomization and has {names.Count} kustomization files: "
                    + "keep exactly one kustomization.yaml, or list the folder's files instead"
            );
            return;
        }

        _inProgress.Add(folder.Path);
        ScanKustomization(folder.Child(names[0])!, pluginUser);
        _inProgress.Remove(folder.Path);
    }

    private void ScanKustomization(RepositoryEntry marker, KustomizeFile? pluginUser)
    {
        var lookup = PathLookup.Of(marker);
        if (lookup.Entry is not { Kind: EntryKind.File } content)
        {
            job.Reject(marker, GitRule.RenderForbidden, $"{lookup.Problem}: put the file itself here");
            return;
        }

        if (Parse(content) is not { } documents)
            return;
        if (documents is not [ManifestNode.Map root, ..])
        {
            job.Reject(
                marker,
                GitRule.RenderFailed,
                "is empty or not a YAML object: list the manifests under resources"
            );
            return;
        }

        var file = new KustomizeFile(job, content, marker.Parent!);
        var isSupported = pluginUser is null
            ? file.CheckFields(root, KustomizeFields.Kustomization)
            : file.CheckFields(root, KustomizeFields.PluginFolder, "a folder of transformers may only list resources");
        if (!isSupported)
            return;
        foreach (var reference in root.Field("resources").Scalars().Concat(root.Field("bases").Scalars()))
            ScanResource(file, reference, pluginUser);
        KustomizeCharts.Scan(file, root);
        foreach (var reference in root.Field("components").Scalars())
            ScanResource(file, reference, null);
        ScanFileFields(file, root);
        root = Rewrite(root, "patchesStrategicMerge", patch => ScanStrategicPatch(file, patch));
        foreach (var field in PluginFields)
            root = Rewrite(root, field, plugin => ScanPluginReference(file, plugin));
        job.AddFile(RenderJob.StagedPath(marker.Path), content, root.ToFlowYaml());
    }

    private void ScanResource(KustomizeFile file, ManifestNode.Scalar reference, KustomizeFile? pluginUser)
    {
        if (file.Resolve(reference.Text, reference) is not { } entry)
            return;
        if (entry.Kind == EntryKind.Folder)
        {
            job.IncludedFolders.Add(entry.Path);
            ScanFolder(entry, pluginUser);
        }
        else if (pluginUser is null)
        {
            job.AddFile(RenderJob.StagedPath(entry.Path), entry);
            job.Manifests.Add(entry);
        }
        else if (Parse(entry) is { } plugins)
        {
            var text = ScanPlugins(pluginUser with { File = entry }, plugins);
            job.AddFile(RenderJob.StagedPath(entry.Path), entry, text);
        }
    }

    private void ScanFileFields(KustomizeFile file, ManifestNode.Map root)
    {
        file.AddFiles(root, "crds");
        file.AddFiles(root, "configurations");
        foreach (var item in Objects(file, root, "openapi", "replacements"))
            file.AddFiles(item, "path");
        foreach (var patch in Objects(file, root, "patches", "patchesJson6902"))
            job.Manifests.AddRange(file.AddFiles(patch, "path"));
        foreach (var generator in Objects(file, root, "configMapGenerator"))
            ScanGenerator(file, generator, isSecret: false);
        foreach (var generator in Objects(file, root, "secretGenerator"))
            ScanGenerator(file, generator, isSecret: true);
    }

    private void ScanGenerator(KustomizeFile file, ManifestNode generator, bool isSecret)
    {
        List<RepositoryEntry> environments = [.. file.AddFiles(generator, "env"), .. file.AddFiles(generator, "envs")];
        foreach (var source in generator.Field("files").Scalars())
            file.AddFile(source.Text.Split('=', 2)[^1], source);
        if (!isSecret || job.IsFull)
            return;
        var lines = environments.SelectMany(entry => Encoding.UTF8.GetString(entry.Read()).Split('\n'));
        var pairs = generator.Field("literals").Scalars().Select(literal => literal.Text).Concat(lines);
        job.Secrets.UnionWith(pairs.Select(pair => pair.Split('=', 2)[^1].Trim()));
    }

    private ManifestNode.Scalar ScanStrategicPatch(KustomizeFile file, ManifestNode.Scalar patch)
    {
        if (IsInline(patch))
            return RewriteInline(file, patch, ToText);
        if (file.AddFile(patch.Text, patch) is { } entry)
            job.Manifests.Add(entry);
        return patch;
    }

    private ManifestNode.Scalar ScanPluginReference(KustomizeFile file, ManifestNode.Scalar reference)
    {
        if (IsInline(reference))
            return RewriteInline(file, reference, plugins => ScanPlugins(file, plugins));
        // Kustomize tries the text as YAML first, and no YAML object can be written without a colon.
        if (reference.Text.Contains(':', StringComparison.Ordinal))
            file.Forbid("must be an inline object, or a path in the repository without a colon", reference);
        else
            ScanResource(file, reference, file);
        return reference;
    }

    /// <returns>The rewritten configurations.</returns>
    private string ScanPlugins(KustomizeFile file, IReadOnlyList<ManifestNode> plugins)
    {
        var rewritten = new List<ManifestNode>();
        foreach (var node in plugins)
        {
            var kind = node.Text("kind") ?? "";
            var isBuiltIn = node.Text("apiVersion") == "builtin" && KustomizeFields.Plugins.Contains(kind);
            if (node is not ManifestNode.Map plugin || !isBuiltIn || plugin.Field("items") is not null)
            {
                file.Forbid(
                    "plugins are not allowed: use a built-in generator or transformer (apiVersion: builtin), "
                        + "or helmCharts for a chart",
                    node
                );
                continue;
            }

            if (!file.CheckFields(plugin))
                continue;
            job.Manifests.AddRange(file.AddFiles(plugin, "path"));
            file.AddFiles(plugin, "targetFilePath");
            foreach (var replacement in Objects(file, plugin, "replacements"))
                file.AddFiles(replacement, "path");
            ScanGenerator(file, plugin, kind == "SecretGenerator");
            rewritten.Add(Rewrite(plugin, "paths", patch => ScanStrategicPatch(file, patch)));
        }

        return ToText(rewritten);
    }

    /// <summary>
    /// Rewrites inline YAML. Kustomize treats inline text that it cannot use as a path. The rewritten text starts with
    /// a brace and ends with a line break, so it is never a URL or the name of an existing file.
    /// </summary>
    private ManifestNode.Scalar RewriteInline(
        KustomizeFile file,
        ManifestNode.Scalar inline,
        Func<IReadOnlyList<ManifestNode>, string> rewrite
    )
    {
        // The leading line breaks make the positions in the inline text approximate those in the file.
        var padded = new string('\n', inline.Position.Line) + inline.Text;
        var tree = YamlTree.Read(file.File.DisplayPath, Encoding.UTF8.GetBytes(padded));
        if (!tree.Errors.IsEmpty || !tree.Documents.All(document => document is ManifestNode.Map))
        {
            job.Reject(file.File, GitRule.RenderFailed, "must be a path or a valid inline YAML object", inline);
            return inline;
        }

        return new ManifestNode.Scalar(inline.Position, ScalarKind.Text, rewrite(tree.Documents));
    }

    /// <returns>Null after reporting the syntax errors.</returns>
    private ImmutableArray<ManifestNode>? Parse(RepositoryEntry file)
    {
        var tree = RenderMarker.Parse(file);
        foreach (var error in tree.Errors)
            job.Reject(error);
        return tree.Errors.IsEmpty ? tree.Documents : null;
    }

    private static bool IsInline(ManifestNode.Scalar item) =>
        item.Text.AsSpan().ContainsAny('\n', '{') || item.Text.Contains(": ", StringComparison.Ordinal);

    private static string ToText(IReadOnlyList<ManifestNode> documents) =>
        string.Join("\n---\n", documents.Select(document => document.ToFlowYaml())) + "\n";

    private static IEnumerable<ManifestNode> Objects(KustomizeFile file, ManifestNode node, params string[] fields) =>
        fields.SelectMany(field => node.Field(field).Items()).Where(item => file.CheckFields(item));

    /// <summary>Replaces the non-empty strings in a list field.</summary>
    private static ManifestNode.Map Rewrite(
        ManifestNode.Map node,
        string field,
        Func<ManifestNode.Scalar, ManifestNode> rewrite
    )
    {
        if (node.Field(field) is not ManifestNode.Sequence list)
            return node;
        var items = list.Items.Select(item =>
            item is ManifestNode.Scalar { Kind: not ScalarKind.Null, Text.Length: > 0 } text ? rewrite(text) : item
        );
        var rewritten = new ManifestNode.Sequence(list.Position, [.. items]);
        var entries = node.Entries.Select(entry =>
            entry.Key.Equals(field, StringComparison.OrdinalIgnoreCase) ? entry with { Value = rewritten } : entry
        );
        return new ManifestNode.Map(node.Position, [.. entries]);
    }
}
