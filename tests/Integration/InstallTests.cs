namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests that a real API server accepts what <c>kubectl apply -k manifests/install</c> sends.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class InstallTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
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
                "ValidatingAdmissionPolicy",
                "ValidatingAdmissionPolicyBinding",
                "ValidatingWebhookConfiguration"
            )
        );

    /// <summary>Every other test relies on this default to prove that its pods are restricted.</summary>
    [SkippableFact]
    public Task Namespace_of_a_test_rejects_a_pod_that_is_not_restricted() =>
        RunOnPlatformAsync(async () =>
        {
            var run = await Platform.Kubectl.RunAsync(default, "run", "open", "--image=open", "--dry-run=server");

            Assert.Contains("violates PodSecurity \"restricted:latest\"", run.Error, StringComparison.Ordinal);
        });

    private async Task AssertAcceptedAsync(string folder, params string[] kinds)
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
