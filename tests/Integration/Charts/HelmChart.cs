namespace GitOpsKafka.Tests.Integration.Charts;

/// <summary>Runs the real Helm on <c>manifests/chart</c>, without the Helm and kubectl settings of the user.</summary>
internal sealed class HelmChart : IDisposable
{
    private readonly TempFolder _home;

    /// <summary>Skips the test if Helm or Kustomize is not available.</summary>
    public HelmChart()
    {
        var skipReason = TestDependencies.Current.RenderToolsSkipReason;
        Skip.If(skipReason is not null, skipReason);
        _home = new TempFolder("helm");
        File.WriteAllText(_home.File("base.yaml"), "events: {bootstrapServers: 'kafka.example.com:9092'}");
    }

    public static string Folder { get; } = Path.Combine(Checkout.Root, "manifests", "chart");

    /// <summary>Runs Helm. A nonzero exit code does not throw.</summary>
    /// <param name="values">The standard input, which <c>--values=-</c> reads.</param>
    public Task<ToolRun> RunAsync(string values, params IEnumerable<string> arguments) =>
        ToolRun.RunAsync(
            TestDependencies.Current.Helm!,
            arguments,
            CancellationToken.None,
            new Dictionary<string, string?>(StringComparer.Ordinal)
            {
                ["HOME"] = _home.Path,
                ["KUBECONFIG"] = _home.File("no-kubeconfig"),
            },
            input: values
        );

    /// <summary>Runs <c>helm template</c> with an external Kafka, unless the given values override it.</summary>
    public Task<ToolRun> TemplateAsync(string values, params IEnumerable<string> flags) =>
        RunAsync(
            values,
            [
                "template",
                "release",
                Folder,
                "--namespace=operators",
                $"--values={_home.File("base.yaml")}",
                "--values=-",
                .. flags,
            ]
        );

    /// <summary>Renders the chart in the namespace <c>operators</c>.</summary>
    public async Task<RenderedObjects> RenderAsync(string values, params IEnumerable<string> flags) =>
        new((await TemplateAsync(values, flags)).EnsureSuccess().Output);

    public void Dispose() => _home.Dispose();
}
