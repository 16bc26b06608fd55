namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// The release <c>gitopskafka</c> of <c>manifests/chart</c>. It runs the Helm commands of docs/install.md, and throws
/// if one fails.
/// </summary>
/// <param name="home">An empty folder that replaces the Helm settings of the user.</param>
internal sealed class HelmRelease(string kubeconfigPath, string home)
{
    public const string Namespace = Installation.Namespace;

    private const string Name = "gitopskafka";

    private static readonly string Chart = Path.Combine(Checkout.Root, "manifests", "chart");

    /// <summary>Installs the chart with the image under test. It does not wait for the pods.</summary>
    /// <param name="values">Arguments of <c>--set</c>, such as <c>source.interval=5s</c>.</param>
    public Task InstallAsync(params IEnumerable<string> values) =>
        RunAsync([
            "install",
            Name,
            Chart,
            "--create-namespace",
            .. ToFlags([$"image.repository={ProductImage.Repository}", $"image.tag={ProductImage.Tag}", .. values]),
        ]);

    /// <summary>Installs the chart of an earlier release with its default image. It does not wait for the pods.</summary>
    /// <inheritdoc cref="InstallAsync(IEnumerable{string})"/>
    public Task InstallAsync(PreviousRelease release, params IEnumerable<string> values) =>
        RunAsync([
            "install",
            Name,
            Path.Combine(release.Source, "manifests", "chart"),
            "--create-namespace",
            .. ToFlags(values),
        ]);

    /// <summary>Upgrades to the chart under test, and waits for the pods.</summary>
    public Task UpgradeReleaseAsync() =>
        RunAsync(["upgrade", Name, Chart, "--reset-then-reuse-values", "--wait", "--timeout=10m"]);

    /// <summary>Changes some values and keeps the others. It does not wait for the pods.</summary>
    /// <inheritdoc cref="InstallAsync(IEnumerable{string})"/>
    public Task UpgradeAsync(params IEnumerable<string> values) =>
        RunAsync(["upgrade", Name, Chart, "--reset-then-reuse-values", .. ToFlags(values)]);

    /// <summary>Uninstalls the release, and waits for the Job that removes the finalizers.</summary>
    public Task UninstallAsync() => RunAsync(["uninstall", Name, "--timeout=2m"]);

    private static IEnumerable<string> ToFlags(IEnumerable<string> values) => values.Select(value => $"--set={value}");

    private async Task RunAsync(IEnumerable<string> arguments)
    {
        var run = await ToolRun.RunAsync(
            TestDependencies.Current.Helm!,
            [.. arguments, $"--namespace={Namespace}"],
            CancellationToken.None,
            new Dictionary<string, string?>(StringComparer.Ordinal) { ["HOME"] = home, ["KUBECONFIG"] = kubeconfigPath }
        );
        run.EnsureSuccess();
    }
}
