using GitOpsKafka.Worker.Runner.Applying;
using GitOpsKafka.Worker.Runner.Guards;

namespace GitOpsKafka.Tests.Integration.Applying;

[Collection(BareApiServer.Collection)]
[Trait("Category", "Soak")]
public sealed class GatedFieldTests(BareApiServer server)
{
    private const string ImageVolume = """{"name": "opa", "image": {"reference": "opa:1"}}""";

    [SkippableTheory]
    [InlineData(ImageVolume, "{}", "ImageVolume")]
    [InlineData(
        """{"name": "ca", "projected": {"sources": [{"clusterTrustBundle": {"name": "ca", "path": "ca"}}]}}""",
        "{}",
        "ClusterTrustBundleProjection"
    )]
    [InlineData("", """{"stopSignal": "SIGTERM"}""", "ContainerStopSignals")]
    [InlineData("", """{"preStop": {"sleep": {"seconds": 5}}}""", null)]
    public async Task Field_is_reported_only_if_its_gate_is_off(string volumes, string lifecycle, string? gate)
    {
        var preflight = new WritePreflight((await server.GetAsync()).Api);

        foreach (var isRecreated in new[] { false, true })
        {
            var message = await preflight.FindUnsupportedAsync(Render("new", volumes, lifecycle), isRecreated, default);
            Assert.Equal(gate, message?.Split(' ')[^2]);
        }
    }

    [SkippableFact]
    public async Task Field_that_was_dropped_under_an_earlier_release_blocks_no_other_change()
    {
        var writer = new ObjectWriter((await server.GetAsync()).Api);
        var running = Render("running", ImageVolume, "{}");
        await writer.ApplyAsync(new Effect.ApplyObject(running, Exists: false, []), default);
        var edited = Render("running", ImageVolume.Replace("opa:1", "opa:2", StringComparison.Ordinal), "{}");

        Assert.Null(await writer.Preflight.FindUnsupportedAsync(running, isRecreated: false, default));
        Assert.NotNull(await writer.Preflight.FindUnsupportedAsync(edited, isRecreated: false, default));
    }

    [SkippableFact]
    public async Task Unknown_field_fails_a_recreation_and_a_write()
    {
        var writer = new ObjectWriter((await server.GetAsync()).Api);
        var desired = Render("unknown", "", """{"preSleep": {}}""");

        var message = await writer.Preflight.FindUnsupportedAsync(desired, isRecreated: true, default);
        var failure = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            writer.ApplyAsync(new Effect.ApplyObject(desired, Exists: false, []), default)
        );

        Assert.Contains(".lifecycle.preSleep of StatefulSet/default/unknown", message);
        Assert.Equal((GatedFields.FieldNotSupported, message), (failure.Reason, (string?)failure.Message));
    }

    private static KubeObject Render(string name, string volumes, string lifecycle)
    {
        var json = $$"""
            {"apiVersion": "apps/v1", "kind": "StatefulSet",
             "metadata": {"name": "{{name}}", "namespace": "default", "labels": {"gitopskafka.io/cluster": "orders"} },
             "spec": {"replicas": 0, "serviceName": "orders", "selector": {"matchLabels": {"app": "orders"} },
              "template": {"metadata": {"labels": {"app": "orders"} }, "spec": {"volumes": [{{volumes}}],
               "containers": [{"name": "kafka", "image": "kafka", "lifecycle": {{lifecycle}} }]} } } }
            """;
        return KubeObject.Of(ResourceType.StatefulSets, JsonNode.Parse(json)!);
    }
}
