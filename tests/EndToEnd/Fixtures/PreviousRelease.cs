namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>The manifests and programs of an earlier commit of this repository.</summary>
internal sealed class PreviousRelease
{
    private readonly string _folder;

    private PreviousRelease(string commit, string folder)
    {
        Commit = commit;
        _folder = folder;
    }

    /// <summary>The commit, which is also the tag of its image.</summary>
    public string Commit { get; }

    /// <summary>The root of the commit's files.</summary>
    public string Source => Path.Combine(_folder, "source");

    /// <summary>The output of <c>dotnet publish</c>.</summary>
    public string Programs => Path.Combine(_folder, "programs");

    /// <summary>
    /// Builds the release once, and keeps it with the cached dependencies. Skips the test if the checkout lacks the
    /// commit.
    /// </summary>
    public static async Task<PreviousRelease> BuildAsync(string commit)
    {
        var cache = TestDependencies.Current.CacheFolder;
        Skip.If(cache is null, "There is no writable cache folder; set GITOPSKAFKA_PARTS to enable this test.");
        var lookup = await ToolRun.RunAsync(
            "git",
            ["cat-file", "-e", commit],
            CancellationToken.None,
            folder: Checkout.Root
        );
        Skip.If(lookup.ExitCode != 0, $"The checkout lacks commit {commit}; run git fetch --unshallow.");

        var folder = Path.Combine(cache!, $"release-{commit}");
        var script = Path.Combine(Checkout.Root, "tests", "cluster", "build-release");
        (await ToolRun.RunAsync(script, [commit, folder], CancellationToken.None)).EnsureSuccess();
        return new PreviousRelease(commit, folder);
    }
}
