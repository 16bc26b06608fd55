using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>The file from which a resource was last applied, and its pages on the Git host. Immutable.</summary>
/// <param name="Repository">The clone URL without credentials.</param>
/// <param name="Path">The path from the repository root. For a rendered resource, its kustomization or chart.</param>
public sealed partial record ManifestOrigin(string Repository, string Branch, string Path)
{
    /// <summary>The folder of the file, with a trailing slash. Empty for the root.</summary>
    public string Folder => Path[..(Path.LastIndexOf('/') + 1)];

    /// <summary>A commit that has the manifest in this file; null if none is known.</summary>
    public string? Sha { get; init; }

    /// <summary>Returns the last recorded file, which may be that of the previous manifest.</summary>
    /// <returns>Null if the resource does not record its file.</returns>
    public static ManifestOrigin? Of(KubeObject live) =>
        AppliedManifest.StoredIn(live) is { File.Length: > 0 } applied
        && applied.Source == live.Label(MetadataKeys.Source)
            ? new ManifestOrigin(applied.Repository, applied.Branch, applied.File) { Sha = applied.FileCommit }
            : null;

    /// <summary>
    /// Returns the file in a <see cref="DesiredResource.Location"/>; null for a repository without a host.
    /// </summary>
    public static string? FileOf(DesiredResource desired, Commit commit) =>
        desired.Location.LastIndexOf(':') is > 0 and var colon && WebUrlOf(commit.Repository) is not null
            ? desired.Location[..colon]
            : null;

    /// <summary>
    /// Returns whether the manifest has moved since it was recorded. The first test allocates nothing.
    /// </summary>
    internal static bool HasMoved(DesiredResource desired, Commit commit, KubeObject live) =>
        live.Status.Field(AppliedManifest.Field)?.At("file") is { } recorded
        && desired.Location.LastIndexOf(':') is > 0 and var colon
        && !recorded.ValueEquals(desired.Location.AsSpan(0, colon))
        && FileOf(desired, commit) is not null
        && AppliedManifest.Of(live) is { File.Length: > 0 };

    /// <summary>
    /// Returns the page of the file at a commit. GitLab and Gitea redirect the path that GitHub uses.
    /// </summary>
    /// <returns>Null if the repository has no host.</returns>
    public string? ViewUrl(string sha) =>
        WebUrlOf(Repository) switch
        {
            null => null,
            var url when url.Contains("/projects/", StringComparison.Ordinal) && HostHas(url, "bitbucket") =>
                $"{url}/browse/{Escape(Path)}?at={Escape(sha)}",
            var url when HostHas(url, "bitbucket.org") => $"{url}/src/{Escape(sha)}/{Escape(Path)}",
            var url when url.Contains("/_git/", StringComparison.Ordinal) =>
                $"{url}?version=GC{Escape(sha)}&path=/{Escape(Path)}",
            var url => $"{url}/blob/{Escape(sha)}/{Escape(Path)}",
        };

    /// <summary>Returns the editor for the file on the branch, or null if the kind of Git host is unknown.</summary>
    public string? EditUrl() => EditorUrl("edit", Path);

    /// <summary>Returns the editor with a new file next to this one.</summary>
    /// <returns>Null if the kind of Git host is unknown, or if Kustomize or Helm would not read that file.</returns>
    public string? NewFileUrl(string name, string content)
    {
        if (Path[Folder.Length..] is "Chart.yaml" or "kustomization.yaml" or "kustomization.yml" or "Kustomization")
            return null;

        var (nameParameter, contentParameter) = HostHas(WebUrlOf(Repository), "gitlab")
            ? ("file_name", "content")
            : ("filename", "value");
        return EditorUrl("new", Folder.TrimEnd('/')) is { } url
            ? $"{url}?{nameParameter}={Uri.EscapeDataString(name)}&{contentParameter}={Uri.EscapeDataString(content)}"
            : null;
    }

    /// <summary>An SSH or Git URL has another port than the web interface, which is assumed to use HTTPS.</summary>
    private static string? WebUrlOf(string repository)
    {
        var match = CloneUrlRegex().Match(repository);
        if (!match.Success)
            return null;

        var (host, path) = (match.Groups["host"].Value, match.Groups["path"].Value);
        if (host == "ssh.dev.azure.com" && path.Split('/') is ["v3", var organization, var project, var name])
            return $"https://dev.azure.com/{organization}/{project}/_git/{name}";

        // GitHub and GitLab offer SSH on port 443 under another host name.
        if (host is "ssh.github.com" or "altssh.gitlab.com")
            host = host[(host.IndexOf('.', StringComparison.Ordinal) + 1)..];

        // Bitbucket Data Center has other paths for cloning than for its pages.
        if (
            host != "bitbucket.org"
            && host.Contains("bitbucket", StringComparison.Ordinal)
            && path.Split('/') is [.., var key, var slug]
        )
            path = $"projects/{key}/repos/{slug}";
        return match.Groups["scheme"].Success
            ? $"{match.Groups["scheme"]}://{host}{match.Groups["port"]}/{path}"
            : $"https://{host}/{path}";
    }

    private static bool HostHas(string? url, string word) =>
        url?.Split('/')[2].Contains(word, StringComparison.OrdinalIgnoreCase) == true;

    private static string Escape(string path) => string.Join('/', path.Split('/').Select(Uri.EscapeDataString));

    private string? EditorUrl(string action, string path)
    {
        // Git hosts edit files only on a branch.
        if (!GitRefs.IsBranch(Branch))
            return null;
        var url = WebUrlOf(Repository);
        var prefix =
            HostHas(url, "github") || HostHas(url, ".ghe.com") ? ""
            : HostHas(url, "gitlab") ? "-/"
            : HostHas(url, "gitea") || HostHas(url, "forgejo") || HostHas(url, "codeberg") ? "_"
            : null;
        return prefix is null ? null : $"{url}/{prefix}{action}/{Escape(Branch)}/{Escape(path)}";
    }

    [GeneratedRegex(
        """
            \A(?:
                (?<scheme>https?)://(?:[^/@]+@)?(?<host>[\w.-]+)(?<port>:[0-9]+)?/
                | (?:ssh|git)://(?:[^/@]+@)?(?<host>[\w.-]+)(?::[0-9]+)?/
                | [\w.-]+@(?<host>[\w.-]+):/?
            )(?<path>[\w./~%+-]+?)(?:\.git)?/?\z
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex CloneUrlRegex();
}
