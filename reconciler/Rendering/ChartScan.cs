using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>
/// Collects the files of a Helm chart. Symbolic links inside the repository are copied as their targets.
/// </summary>
internal static class ChartScan
{
    private const string LocalScheme = "file://";

    /// <summary>
    /// Without a cluster, Helm defaults to the namespace of the kubeconfig, which a render does not have.
    /// </summary>
    private const string FallbackNamespace = "default";

    public static RenderJob Of(RepositoryEntry marker, GitSourceOptions options)
    {
        var helm = options.Helm;
        var job = new RenderJob(RenderJob.Helm, marker, options) { Namespace = NullIfEmpty(helm.Namespace) };
        var release = NullIfEmpty(helm.ReleaseName) ?? ReleaseNameOf(RenderMarker.Content(marker).Text("name"));
        var releaseNamespace = job.Namespace ?? NullIfEmpty(options.DefaultNamespace) ?? FallbackNamespace;
        var chart = "./" + RenderJob.StagedPath(job.Folder.Path);
        job.Arguments.AddRange(["template", release, chart, $"--namespace={releaseNamespace}", "--skip-tests"]);
        AddChart(job, job.Folder);
        foreach (var (index, path) in helm.ValuesFileList.Index())
            AddValuesFile(job, path, $"values/{index + 1}.yaml");
        if (NullIfEmpty(helm.Values) is { } values)
        {
            job.AddText("values/inline.yaml", YamlText.FromJson(values));
            job.Arguments.Add("--values=values/inline.yaml");
        }

        return job;
    }

    /// <summary>Adds a chart and its <c>file://</c> dependencies to a job.</summary>
    public static void AddChart(RenderJob job, RepositoryEntry folder) =>
        AddChart(job, folder, RenderJob.StagedPath(folder.Path), 0);

    private static void AddChart(RenderJob job, RepositoryEntry folder, string path, int depth)
    {
        AddFolder(job, folder, path, depth);
        if (depth > ManifestTree.MaxDepth || folder.Child(RenderMarker.Chart) is not { } marker)
            return;
        foreach (var dependency in RenderMarker.Content(marker).Field("dependencies").Items())
        {
            var name = dependency.Text("name");
            var repository = dependency.Text("repository") ?? "";
            if (job.IsFull || name is null || !repository.StartsWith(LocalScheme, StringComparison.Ordinal))
                continue;
            var lookup = PathLookup.Of(folder, repository[LocalScheme.Length..]);
            if (lookup.Entry is { Kind: EntryKind.Folder } included)
                job.IncludedFolders.Add(included.Path);
            if (IsVendored(folder, name))
                continue;
            if (lookup.Entry is { Kind: EntryKind.Folder } chart)
            {
                AddChart(job, chart, $"{path}/charts/{name}", depth + 2);
            }
            else
            {
                var message =
                    $"the dependency {GitRule.Quote(repository)} {lookup.Problem}: add the chart to the repository";
                job.Reject(marker, GitRule.RenderForbidden, message, dependency);
            }
        }
    }

    private static bool IsVendored(RepositoryEntry chart, string name)
    {
        if (PathLookup.Of(chart, "charts").Entry is not { Kind: EntryKind.Folder } charts)
            return false;
        return charts.Children().Any(entry => entry.Name == name || IsArchiveOf(entry.Name, name));
    }

    /// <summary>Returns whether the file is named <c>NAME-VERSION.tgz</c>.</summary>
    private static bool IsArchiveOf(string file, string chart) =>
        file.StartsWith(chart + "-", StringComparison.Ordinal)
        && file.EndsWith(".tgz", StringComparison.Ordinal)
        && file[(chart.Length + 1)..].TrimStart('v') is [>= '0' and <= '9', ..];

    private static void AddFolder(RenderJob job, RepositoryEntry folder, string path, int depth)
    {
        job.Count(0);
        if (depth > ManifestTree.MaxDepth)
        {
            job.Reject(
                folder,
                GitRule.TooDeep,
                $"folders are nested deeper than {ManifestTree.MaxDepth}: remove any loop of links or dependencies"
            );
            return;
        }

        foreach (var entry in folder.Children().Where(entry => entry.Name != ".git").TakeWhile(_ => !job.IsFull))
        {
            var lookup = PathLookup.Of(entry);
            if (lookup.Entry is not { } target)
                job.Reject(entry, GitRule.RenderForbidden, $"{lookup.Problem}: put the file itself into the chart");
            else if (target.Kind == EntryKind.Folder)
                AddFolder(job, target, $"{path}/{entry.Name}", depth + 1);
            else
                job.AddFile($"{path}/{entry.Name}", target);
        }
    }

    private static void AddValuesFile(RenderJob job, string path, string stagedPath)
    {
        var lookup = PathLookup.Of(job.Folder.Root, path);
        if (lookup.Entry is { Kind: EntryKind.File } file)
        {
            job.AddFile(stagedPath, file);
            job.Arguments.Add($"--values={stagedPath}");
            return;
        }

        var problem = lookup.Entry is null ? lookup.Problem : "is a folder";
        job.Reject(
            job.Marker,
            lookup.IsOutside ? GitRule.RenderForbidden : GitRule.RenderFailed,
            $"the values file {GitRule.Quote(path)} {problem}: name a file by its path from the repository root"
        );
    }

    /// <summary>Converts the name of a chart to a valid release name, which has at most 53 characters.</summary>
    private static string ReleaseNameOf(string? chart)
    {
        var characters = (chart ?? "").ToLowerInvariant().Take(53).Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-');
        return NullIfEmpty(string.Concat(characters).Trim('-')) ?? "release";
    }

    private static string? NullIfEmpty(string? text) => string.IsNullOrEmpty(text) ? null : text;
}
