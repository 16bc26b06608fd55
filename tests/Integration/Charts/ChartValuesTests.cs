namespace GitOpsKafka.Tests.Integration.Charts;

/// <summary>Tests <c>helm lint</c>, and the rejection of invalid values.</summary>
public sealed class ChartValuesTests : IDisposable
{
    private readonly HelmChart _chart = new();

    [SkippableFact]
    public async Task Lint_passes_with_the_default_values()
    {
        var run = await _chart.RunAsync("", "lint", "--strict", HelmChart.Folder);

        Assert.Contains("0 chart(s) failed", run.EnsureSuccess().Output, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Schema_reports_every_invalid_value()
    {
        const string Values = """
            replicaCount: 2
            image: {pullPolicy: Sometimes, digest: abc, pullSecrets: [registry]}
            source: {url: "https://ada:s3cret@git.example.com/a.git", name: Platform, extraSpec: {prun: false}}
            events: {kafka: {sasl.password: s3cret}}
            watchNamespaces: [Streaming]
            settings: {Git__Helm: {nested: true}}
            proxy: {https: "http://ada:s3cret@proxy.example.com"}
            commonLabels: {app.kubernetes.io/name: other}
            arbitraryUserId: "yes"
            reconciler: {replicas: -1, storage: {size: big}}
            worker: {resource: {}, extraEnv: [{value: a}]}
            webhook: {port: 443, failurePolicy: Open, caCertificate: ca.crt}
            podDisruptionBudget: {maxUnavailable: 0}
            networkPolicy: {metricsFrom: [{}]}
            """;
        const string Places =
            "replicaCount /image/pullPolicy /image/digest /image/pullSecrets/0 /source/url /source/name prun "
            + "sasl.password /watchNamespaces/0 /settings/Git__Helm /proxy/https app.kubernetes.io/name "
            + "/arbitraryUserId /reconciler/replicas /reconciler/storage/size resource /worker/extraEnv/0 "
            + "/webhook/port /webhook/failurePolicy /webhook/caCertificate /podDisruptionBudget/maxUnavailable "
            + "/networkPolicy/metricsFrom/0";

        var run = await _chart.TemplateAsync(Values);

        Assert.Equal(1, run.ExitCode);
        Assert.All(Places.Split(' '), place => Assert.Contains($"'{place}'", run.Error, StringComparison.Ordinal));
    }

    [SkippableTheory]
    [InlineData("events: {cluster: {replicas: 2}}", "/events/cluster/replicas")]
    [InlineData("tracing: {endpoint: 'collector:4318'}", "/tracing/endpoint")]
    [InlineData("webhook: {certificateSecret: own}", "must be set together")]
    [InlineData("webhook: {certificateSecret: own, certManager: {enabled: true}}", "mutually exclusive")]
    [InlineData("webhook: {hostNetwork: true}", "the kubelet uses port 10250")]
    [InlineData("webhook: {port: 8081}", "must differ")]
    [InlineData("monitoring: {alerts: {enabled: true, disabled: [Typo]}}", "unknown alerts: Typo")]
    public async Task Inconsistent_values_are_rejected(string values, string error)
    {
        var run = await _chart.TemplateAsync(values);

        Assert.Equal(1, run.ExitCode);
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Kubernetes_before_1_34_is_rejected()
    {
        var run = await _chart.TemplateAsync("{}", "--kube-version=1.33.7");

        Assert.Contains("chart requires kubeVersion", run.Error, StringComparison.Ordinal);
    }

    /// <summary>The worker creates the GitSource later, so only the schema can reject a mistake at once.</summary>
    [SkippableFact]
    public void Source_values_match_the_CRD()
    {
        var schema = JsonNode.Parse(File.ReadAllText(Path.Combine(HelmChart.Folder, "values.schema.json")))!;
        var values = schema["properties"]!["source"]!["properties"]!.AsObject();
        var file = Path.Combine(HelmChart.Folder, "files", "crds", "gitopskafka.io_gitsources.yaml");
        var crd = RenderedObjects.Parse(File.ReadAllText(file))[0]["spec"]!["versions"]![0]!["schema"]!;
        var fields = crd["openAPIV3Schema"]!["properties"]!["spec"]!["properties"]!.AsObject();

        var settable = values
            .Concat(values["extraSpec"]!["properties"]!.AsObject())
            .Select(value => value.Key == "credentialsSecret" ? "credentials" : value.Key)
            .Except(["name", "extraSpec"], StringComparer.Ordinal);

        Assert.Equal(fields.Select(field => field.Key), settable.Order(StringComparer.Ordinal));
        Assert.Equal($"^$|{fields["url"]!["pattern"]}", values["url"]!["pattern"]!.ToString());
    }

    public void Dispose() => _chart.Dispose();
}
