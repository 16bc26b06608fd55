namespace GitOpsKafka.Tests.Integration;

/// <summary>Kubernetes 1.34 drops an image volume with its default feature gates.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class UnsupportedFieldTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string Plugin = """pluginImages: [{name: opa, image: "example.com/opa:1", delivery: ImageVolume}]""";

    [SkippableTheory]
    [InlineData(
        "KafkaCluster",
        "plugged",
        "version: 4.2.1, controllers: {replicas: 3, storage: {ephemeral: true}}, "
            + "brokers: {replicas: 3, storage: {ephemeral: true}}, "
            + OpenCluster.Fields
    )]
    [SoakData("KafkaConnect", "piped", "version: 4.2.1, bootstrapServers: '127.0.0.1:9'")]
    public Task Image_volume_fails_the_change_before_any_write_until_it_is_reverted(
        string kind,
        string name,
        string spec
    ) =>
        RunOnPlatformAsync(async () =>
        {
            await PushAsync(kind, name, spec);
            await WaitForReadyAsync(kind, name);
            var before = await DescribeObjectsAsync(name);

            await PushAsync(kind, name, $"{spec}, {Plugin}");
            await Eventually.TrueAsync(
                async () =>
                    (await GetLiveAsync(KeyOf(kind, name))).FindTrueCondition("Stalled")
                        is { Reason: "FieldNotSupported" } stalled
                    && stalled.Message.Contains("delivery: InitContainer", StringComparison.Ordinal),
                "the remedy in the status"
            );
            Assert.Equal(before, await DescribeObjectsAsync(name));

            await PushAsync(kind, name, spec);
            await WaitForReadyAsync(kind, name);
            Assert.Equal(before, await DescribeObjectsAsync(name));
        });

    private Task<string> PushAsync(string kind, string name, string spec)
    {
        var manifest = $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: {{kind}}
            metadata: {name: {{name}}, namespace: streaming}
            spec: { {{spec}} }
            """;
        return Platform.PushAsync(Files(($"{name}.yaml", manifest)), $"Edit {name}");
    }

    private async Task<List<string>> DescribeObjectsAsync(string name)
    {
        var objects = new List<KubeObject>();
        foreach (var type in new[] { ResourceType.ConfigMaps, ResourceType.StatefulSets, ResourceType.Pods })
            objects.AddRange((await Platform.Api.ListAsync(type, "streaming", null, default)).Items);
        return
        [
            .. from live in objects
            where live.Key.Name.StartsWith($"{name}-", StringComparison.Ordinal)
            select $"{live.Key} {live.Uid} {live.Generation} {live.At("data")}",
        ];
    }
}
