namespace GitOpsKafka.Tests.Integration.Trial;

/// <summary>Runs the real kubectl with the kubeconfig of a demo. A test is skipped if kubectl is missing.</summary>
internal sealed class DemoKubectl(string kubeconfig, string cacheFolder)
{
    public static string Topic(string name, int partitions, int minInSync = 2, string cluster = "main") =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: streaming}
            spec:
              clusterRef:
                name: {{cluster}}
              partitions: {{partitions}}
              replicationFactor: 3
              config:
                min.insync.replicas: {{minInSync}}

            """;

    public async Task<ToolRun> TryAsync(string commandLine, string? input = null)
    {
        var kubectl = TestDependencies.Current.Kubectl;
        Skip.If(kubectl is null, "kubectl is missing; set KUBECTL to its path");
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(3));
        string[] arguments = [$"--kubeconfig={kubeconfig}", $"--cache-dir={cacheFolder}", .. commandLine.Split(' ')];
        return await ToolRun.RunAsync(kubectl!, arguments, timeout.Token, input: input);
    }

    public async Task<string> RunAsync(string commandLine, string? input = null) =>
        (await TryAsync(commandLine, input)).EnsureSuccess().Output;

    /// <summary>Creates a topic, updates it with both types of apply, lists it and deletes it.</summary>
    public async Task AssertTopicLifecycleAsync(string cluster)
    {
        await RunAsync("apply -f -", Topic("manual", 3, cluster: cluster));
        await RunAsync("apply -f -", Topic("manual", 4, cluster: cluster));
        await RunAsync("apply --server-side -f -", Topic("manual", 17, cluster: cluster));
        await RunAsync("apply --server-side --dry-run=server -f -", Topic("manual", 18, cluster: cluster));
        await RunAsync("delete gkt manual --dry-run=server");

        Assert.Matches($@"(?s)^NAME .*PARTITIONS.*READY.*\nmanual +{cluster} +17 ", await RunAsync("get gkt"));

        await RunAsync("delete gkt manual");
        Assert.Matches("NotFound", (await TryAsync("get gkt manual")).Error);
    }
}
