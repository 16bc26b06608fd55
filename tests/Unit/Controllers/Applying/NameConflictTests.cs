using System.Text.Json;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Simulation.Kubernetes;
using Microsoft.Extensions.Time.Testing;
using ObjectWriter = GitOpsKafka.Controllers.Runner.ObjectWriter;

namespace GitOpsKafka.Tests.Unit.Controllers.Applying;

public sealed class NameConflictTests
{
    private readonly SimulatedKubernetes _api = new(new FakeTimeProvider(), new Random(1));

    [Fact]
    public async Task Object_that_is_not_part_of_the_cluster_is_reported_and_left_unchanged()
    {
        await _api.ApplyAsync(ConfigMap("theirs", labels: "{}"), new ApplyOptions("helm"), default);

        var rejection = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            WriteAsync(ConfigMap("ours", """{"gitopskafka.io/cluster":"orders"}"""))
        );

        Assert.Contains(
            "streaming/orders-brokers already exists and does not belong to this cluster",
            rejection.Message,
            StringComparison.Ordinal
        );
        Assert.Equal("theirs", await GetOwnerAsync());
    }

    [Fact]
    public async Task Object_with_the_cluster_label_is_overwritten_regardless_of_its_field_manager()
    {
        await _api.ApplyAsync(
            ConfigMap("before", """{"gitopskafka.io/cluster":"orders"}"""),
            new ApplyOptions("helm"),
            default
        );

        await WriteAsync(ConfigMap("ours", """{"gitopskafka.io/cluster":"orders"}"""));

        Assert.Equal("ours", await GetOwnerAsync());
    }

    private Task WriteAsync(KubeObject desired) =>
        new ObjectWriter(_api).WriteAsync(new Effect.ApplyObject(desired, Exists: false, []), default);

    private async Task<string?> GetOwnerAsync() =>
        (await _api.GetAsync(ConfigMap("", "{}").Key, default))!.At("data", "owner")?.GetString();

    private static KubeObject ConfigMap(string owner, string labels) =>
        KubeObject.Of(
            ResourceType.ConfigMaps,
            JsonDocument
                .Parse(
                    $$"""
                    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"orders-brokers","namespace":"streaming","labels":{{labels}} },"data":{"owner":"{{owner}}"} }
                    """
                )
                .RootElement
        );
}
