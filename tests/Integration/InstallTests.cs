using GitOpsKafka.Platform.CrdSchemas;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Integration.Fixtures;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests that real API servers accept what <c>kubectl apply -k manifests/install</c> sends.</summary>
public abstract class InstallTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private static readonly string InstallFolder = Path.Combine(Checkout.Root, "manifests", "install");

    /// <summary>
    /// Servers reject unknown fields and list items without their keys, and kubectl warns about deprecated fields.
    /// </summary>
    [SkippableFact]
    public Task Every_object_is_accepted_without_a_warning() =>
        RunOnPlatformAsync(() =>
            AssertAcceptedAsync(
                InstallFolder,
                "CustomResourceDefinition",
                "Namespace",
                "ClusterRole",
                "StatefulSet",
                "Deployment",
                "Service",
                "ConfigMap",
                "ValidatingWebhookConfiguration"
            )
        );

    /// <summary>Servers without CEL support drop the constraints and accept the rest.</summary>
    [SkippableFact]
    public Task Crds_with_cel_constraints_are_accepted_by_every_server() =>
        RunOnPlatformAsync(async () =>
        {
            var crds = CrdFiles
                .All()
                .Where(file => file.Path.StartsWith("manifests/cel/gitopskafka.io_", StringComparison.Ordinal))
                .Select(file => file.Text);

            (
                await Platform.Kubectl.RunAsync(
                    string.Join("---\n", crds),
                    default,
                    "replace",
                    "--dry-run=server",
                    "--validate=false",
                    "-f",
                    "-"
                )
            ).EnsureSuccess();
        });

    protected async Task AssertAcceptedAsync(string folder, params string[] kinds)
    {
        var objects = (await Platform.Kubectl.GetAsync(default, "kustomize", folder))
            .Split('\n')
            .Where(line => line.StartsWith("kind: ", StringComparison.Ordinal))
            .ToList();
        Assert.Superset(kinds.ToHashSet(), objects.Select(line => line["kind: ".Length..]).ToHashSet());
        // A dry run of a namespaced object fails unless the namespace exists.
        (
            await Platform.Kubectl.RunAsync(
                default,
                "apply",
                "--server-side",
                "-f",
                Path.Combine(InstallFolder, "namespace.yaml")
            )
        ).EnsureSuccess();

        var run = await Platform.Kubectl.RunAsync(default, "apply", "--server-side", "--dry-run=server", "-k", folder);

        Output.WriteLine(run.Output);
        Assert.True(run is { ExitCode: 0, Error: "" }, $"kubectl exited with code {run.ExitCode}: {run.Error}");
        Assert.Equal(objects.Count, run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);
    }
}

[Collection(OldServerCollection.Name)]
public sealed class OldServerInstallTests(OldServerPlatform platform, ITestOutputHelper output)
    : InstallTests(platform, output);

[Collection(ModernServerCollection.Name)]
public sealed class ModernServerInstallTests(ModernServerPlatform platform, ITestOutputHelper output)
    : InstallTests(platform, output)
{
    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Cel_overlay_is_accepted_by_a_modern_server() =>
        RunOnPlatformAsync(async () =>
        {
            using var folder = new TempFolder("overlay");
            await AssertAcceptedAsync(
                CelOverlay.Write(folder),
                "CustomResourceDefinition",
                "ValidatingAdmissionPolicy",
                "ValidatingAdmissionPolicyBinding",
                "ValidatingWebhookConfiguration"
            );
        });
}
