using System.Runtime.InteropServices;

namespace GitOpsKafka.Tests.Integration.Packaging;

/// <summary>
/// Builds a release from a clone of the last commit, which takes minutes. Uncommitted changes are not tested.
/// </summary>
[Trait("Category", "Soak")]
public sealed class ReleaseBuildTests(ITestOutputHelper output)
{
    private static readonly string Runtime =
        RuntimeInformation.OSArchitecture == System.Runtime.InteropServices.Architecture.Arm64
            ? "linux-arm64"
            : "linux-x64";

    [SkippableFact]
    public async Task Release_from_a_Git_URL_works_as_a_tool_and_as_a_kubectl_plugin()
    {
        var dependencies = TestDependencies.Current;
        Skip.If(dependencies.GitSkipReason is not null, dependencies.GitSkipReason);
        Skip.If(dependencies.Kubectl is null, "kubectl is not available; set KUBECTL");
        using var folder = new TempFolder("release");
        // The name shows that a "tests" in the path does not make the build treat the product as test code.
        var clone = folder.File("my-tests");
        var release = folder.File("release");
        await RunAsync(folder.Path, "git", "clone", "--depth", "1", $"file://{Checkout.Root}", clone);

        await RunAsync(clone, "hack/release.sh", "tool", "archives", "--runtime", Runtime, "--output", release);

        Assert.Equal("", await RunAsync(clone, "git", "status", "--porcelain"));
        Directory.Delete(clone, recursive: true);
        var verified = await RunAsync(release, "sha256sum", "--check", "checksums.txt");
        Assert.Equal(2, verified.Split('\n').Count(line => line.EndsWith(": OK", StringComparison.Ordinal)));
        var demo = await InstalledTool.InstallAndRunDemoAsync(release, CancellationToken.None);
        Assert.Contains("All steps succeeded", demo.EnsureSuccess().Output, StringComparison.Ordinal);
        await AssertArchiveIsAPluginAsync(Assert.Single(Directory.GetFiles(release, "*.tar.gz")), dependencies.Kubectl);
        foreach (var file in new DirectoryInfo(release).GetFiles())
            output.WriteLine($"{file.Name}: {file.Length >> 20} MiB");
    }

    /// <summary>Installs the archive as the manual describes, with links in a folder on the PATH.</summary>
    private static async Task AssertArchiveIsAPluginAsync(string archive, string kubectl)
    {
        using var folder = new TempFolder("plugin");
        var program = folder.CreateFolder("program");
        var links = folder.CreateFolder("bin");
        await RunAsync(program, "tar", "-xzf", archive, "--strip-components", "1");
        foreach (var name in new[] { "gitopskafka", "kubectl-gitopskafka" })
            File.CreateSymbolicLink(Path.Combine(links, name), Path.Combine(program, name));
        var environment = new Dictionary<string, string?>(StringComparer.Ordinal) { ["PATH"] = links };

        var help = await ToolRun.RunAsync("gitopskafka", ["--help"], default, environment, folder.Path);
        var pluginHelp = await ToolRun.RunAsync(kubectl, ["gitopskafka", "--help"], default, environment, folder.Path);
        var demo = await ToolRun.RunAsync(kubectl, ["gitopskafka", "demo"], default, environment, folder.Path);

        Assert.True(File.Exists(Path.Combine(program, "libcoreclr.so")), "The archive must contain the .NET runtime.");
        Assert.Single(Directory.GetDirectories(Path.Combine(program, "licenses"), "microsoft.netcore.app.runtime.*"));
        Assert.Contains("\n  gitopskafka COMMAND", help.EnsureSuccess().Output, StringComparison.Ordinal);
        Assert.Contains("\n  kubectl gitopskafka COMMAND", pluginHelp.EnsureSuccess().Output, StringComparison.Ordinal);
        Assert.Contains("All steps succeeded", demo.EnsureSuccess().Output, StringComparison.Ordinal);
    }

    private static async Task<string> RunAsync(string folder, string program, params string[] arguments)
    {
        var run = await ToolRun.RunAsync(program, arguments, default, InstalledTool.DotnetEnvironment, folder);
        return run.EnsureSuccess().Output;
    }
}
