using System.IO.Compression;

namespace GitOpsKafka.Tests.Integration.Packaging;

/// <summary>Tests the .NET tool. It is packed from the existing build output, so nothing is compiled.</summary>
public sealed class ToolPackageTests
{
    /// <summary>Native libraries take most of the package. Those of SQLite alone take 6.5 MiB.</summary>
    private const int MaxPackageBytes = 70 << 20;

    private static readonly string[] Runtimes = ["linux-x64", "linux-arm64", "osx-x64", "osx-arm64", "win-x64"];

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Tool_installs_from_its_package_and_runs_the_demo()
    {
        using var folder = new TempFolder("package");
        var packages = folder.CreateFolder("packages");
        var configuration = new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name;
        var pack = await ToolRun.RunAsync(
            "dotnet",
            ["pack", "cli", "--no-build", "-c", configuration, "-o", packages, $"-p:PublishDir={folder.File("cli")}/"],
            CancellationToken.None,
            InstalledTool.DotnetEnvironment,
            Checkout.Root
        );
        pack.EnsureSuccess();

        var demo = await InstalledTool.InstallAndRunDemoAsync(packages, CancellationToken.None);

        Assert.Contains("All steps succeeded", demo.EnsureSuccess().Output, StringComparison.Ordinal);
        AssertHasOnlyWhatTheCliNeeds(Assert.Single(Directory.GetFiles(packages)));
    }

    private static void AssertHasOnlyWhatTheCliNeeds(string package)
    {
        using var archive = ZipFile.OpenRead(package);
        var files = archive.Entries.Select(entry => entry.FullName).ToList();

        foreach (var runtime in Runtimes)
        {
            var libraries = files.FindAll(file => file.Contains($"/{runtime}/native/", StringComparison.Ordinal));
            Assert.Contains(libraries, file => file.Contains("git2", StringComparison.Ordinal));
            Assert.Contains(libraries, file => file.Contains("librdkafka", StringComparison.Ordinal));
        }

        foreach (var license in new[] { "libgit2.license.txt", "kubernetesclient.txt" })
            Assert.Contains(files, file => file.EndsWith($"/{license}", StringComparison.Ordinal));
        Assert.DoesNotContain(files, file => file.Contains("/linux-s390x/", StringComparison.Ordinal));
        Assert.DoesNotContain(files, file => file.EndsWith("/GitOpsKafka.Worker", StringComparison.Ordinal));
        Assert.InRange(new FileInfo(package).Length, 1, MaxPackageBytes);
    }
}
