using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration.Install;

/// <summary>Checks that the manifests in the CLI are current. <c>UPDATE_GOLDEN=1</c> regenerates them.</summary>
public sealed partial class InstallationFileTests
{
    private const string Header = """
        # Generated from manifests/install and manifests/recommended, without the CRDs and policies. Do not edit.
        # To regenerate it, run: UPDATE_GOLDEN=1 ./test.sh integration --filter InstallationFileTests

        """;

    [SkippableFact]
    public async Task Embedded_file_is_the_output_of_Kustomize()
    {
        var dependencies = TestDependencies.Current;
        Skip.If(dependencies.RenderToolsSkipReason is not null, dependencies.RenderToolsSkipReason);
        var file = Path.Combine(Checkout.Root, "cli", "Install", "installation.yaml");
        using var overlay = new TempFolder("overlay");
        var manifests = Path.GetRelativePath(overlay.Path, Path.Combine(Checkout.Root, "manifests"));
        await File.WriteAllTextAsync(
            overlay.File("kustomization.yaml"),
            $"resources: [{manifests}/install]\ncomponents: [{manifests}/recommended]\n"
        );

        var run = await ToolRun.RunAsync(dependencies.Kustomize!, ["build", overlay.Path], CancellationToken.None);
        var documents = run.EnsureSuccess()
            .Output.Split("\n---\n")
            .Where(document => !SeparatelyEmbedded().IsMatch(document));
        // The CLI changes the settings, so it restarts the pods with its own checksum instead of this hash.
        var expected = Header + SettingsHash().Replace(string.Join("\n---\n", documents), "");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
            await File.WriteAllTextAsync(file, expected);

        Assert.Equal(expected, await File.ReadAllTextAsync(file));
    }

    [GeneratedRegex(
        @"\nkind: (CustomResourceDefinition|ValidatingAdmissionPolicy(Binding)?)\n",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex SeparatelyEmbedded();

    [GeneratedRegex("(?<=gitopskafka-settings)-[a-z0-9]{10}")]
    private static partial Regex SettingsHash();
}
