using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration.Packaging;

/// <summary>Checks <c>release.sh</c> and the GitHub Actions workflows without compiling anything.</summary>
public sealed class ReleaseScriptTests : IDisposable
{
    private static readonly string[] Workflows = Directory.GetFiles(Path.Combine(Checkout.Root, ".github/workflows"));

    private static readonly string[] Scripts =
    [
        "hack/release.sh",
        "hack/site.sh",
        "test.sh",
        "tests/kind/quick-start",
        "tests/runner/shards",
        ".ci/run",
        "tests/cluster/build-release",
        "tests/cluster/isolate",
        "tests/cluster/parts",
        "tests/cluster/unpack-packages",
        "tests/cluster/nodes",
        "tests/cluster/firewall",
        "tests/EndToEnd/mock-network",
    ];

    private readonly TempFolder _output = new("release");

    public void Dispose() => _output.Dispose();

    [SkippableFact]
    public async Task Scripts_and_workflows_pass_their_linters()
    {
        var dependencies = TestDependencies.Current;
        Skip.If(dependencies.LintersSkipReason is not null, dependencies.LintersSkipReason);

        var script = await RunAsync(dependencies.ShellCheck!, Scripts);
        var workflow = await RunAsync(
            dependencies.Actionlint!,
            ["-shellcheck", dependencies.ShellCheck!, .. Workflows]
        );

        Assert.Equal("", script.EnsureSuccess().Output);
        Assert.Equal("", workflow.EnsureSuccess().Output);
    }

    /// <summary>The owner of an action can move a tag to other code, but cannot change a commit.</summary>
    [Fact]
    public void Every_action_is_pinned_to_a_commit()
    {
        var actions = Regex.Matches(string.Concat(Workflows.Select(File.ReadAllText)), "uses: .*");

        Assert.NotEmpty(actions);
        Assert.All(actions, action => Assert.Matches(@"@[0-9a-f]{40} # v[0-9.]+$", action.Value));
    }

    [Fact]
    public async Task Checksums_cover_every_file_except_themselves()
    {
        var folder = _output.CreateFolder("with space");
        await File.WriteAllTextAsync(Path.Combine(folder, "earlier.zip"), "a part of an earlier run");
        await File.WriteAllTextAsync(Path.Combine(folder, "checksums.txt"), "outdated");

        (await RunAsync("hack/release.sh", "schema", "--output", folder)).EnsureSuccess();

        string[] names = ["earlier.zip", "gitopskafka.schema.json"];
        Assert.Equal(
            names.Select(name => $"{HashOf(Path.Combine(folder, name))}  {name}"),
            await File.ReadAllLinesAsync(Path.Combine(folder, "checksums.txt"))
        );
    }

    [Theory]
    [InlineData("archive", "unknown argument archive")]
    [InlineData("--runtime win-x86", "--runtime must be one of: linux-x64")]
    [InlineData("--runtime", "--runtime must be one of: linux-x64")]
    [InlineData("--output", "--output needs a directory")]
    public async Task Invalid_usage_is_reported(string arguments, string message)
    {
        var run = await RunAsync("hack/release.sh", ["schema", "--output", _output.Path, .. arguments.Split(' ')]);

        Assert.Equal(2, run.ExitCode);
        Assert.Contains(message, run.Error, StringComparison.Ordinal);
    }

    private static string HashOf(string file) => Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(file)));

    private static Task<ToolRun> RunAsync(string program, params string[] arguments) =>
        ToolRun.RunAsync(program, arguments, CancellationToken.None, folder: Checkout.Root);
}
