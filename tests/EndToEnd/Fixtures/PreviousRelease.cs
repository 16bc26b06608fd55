using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>The manifests and programs of an earlier commit of this repository.</summary>
internal sealed class PreviousRelease
{
    /// <summary>The commit, which is also the tag of its image.</summary>
    public const string Commit = "33c02610";

    private readonly string _folder;

    private PreviousRelease(string folder) => _folder = folder;

    /// <summary>The root of the commit's files.</summary>
    public string Source => Path.Combine(_folder, "source");

    /// <summary>The output of <c>dotnet publish</c>.</summary>
    public string Programs => Path.Combine(_folder, "programs");

    /// <summary>
    /// Builds the release once, and keeps it with the cached dependencies. Skips the test if the checkout lacks the
    /// commit.
    /// </summary>
    public static async Task<PreviousRelease> BuildAsync()
    {
        var cache = TestDependencies.WithNodes.CacheFolder;
        Skip.If(cache is null, "There is no writable cache folder; set GITOPSKAFKA_PARTS to enable this test.");
        var lookup = await ToolRun.RunAsync(
            "git",
            ["cat-file", "-e", Commit],
            CancellationToken.None,
            folder: Checkout.Root
        );
        Skip.If(lookup.ExitCode != 0, $"The checkout lacks commit {Commit}; run git fetch --unshallow.");

        var folder = Path.Combine(cache!, $"release-{Commit}");
        var script = Path.Combine(Checkout.Root, "tests", "cluster", "build-release");
        (await ToolRun.RunAsync(script, [Commit, folder], CancellationToken.None)).EnsureSuccess();
        return new PreviousRelease(folder);
    }
}
