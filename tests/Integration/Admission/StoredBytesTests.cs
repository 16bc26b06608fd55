using System.Text.Json.Nodes;
using GitOpsKafka.Cluster.Kubernetes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Integration.Fixtures;
using GitOpsKafka.Webhook.Admission;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>
/// What makes reviews quick, see <see cref="KnownParts"/>: API servers write an object to a webhook as they write it to whoever watches. Those of Kubernetes 1.20
/// leave managedFields out of the old object when fields are applied; there the webhook reads all of it.
/// </summary>
[Collection(ModernJudgedCollection.Name)]
public sealed class StoredBytesTests(ModernJudgedServer server)
{
    [SkippableFact]
    public async Task Reviews_hold_what_is_stored_byte_for_byte()
    {
        Skip.If(server.WhySkipped is not null, server.WhySkipped);
        using var folder = new TempFolder("recorder");
        await using var recorder = new ReviewRecorder(folder, server.Authority);
        await recorder.StartAsync();
        await server.Api.ApplyAsync(Topic(0), new ApplyOptions("author"), default);
        using var stop = new CancellationTokenSource();
        var caches = new WatchCaches([new WatchScope(ResourceKinds.Topics, "streaming")], server.Api, TimeProvider.System, new Random(1), NullLoggerFactory.Instance);
        var watching = caches.RunAsync(stop.Token);
        await caches.WaitForSyncAsync(default);
        (await server.Kubectl.ApplyAsync(recorder.Registration, default)).MustSucceed();

        // The watch may be behind the last write, and the server learns late of the registration.
        var write = 0;
        await Eventually.TrueAsync(async () =>
        {
            var stored = new StoredNeighbours(ObservedState.Unknown with { Objects = caches.Observe() });
            await server.Api.ApplyAsync(Topic(++write), new ApplyOptions("author"), default);
            return recorder.Last is { } review && KnownParts.LeaveOut(new(review), stored, new byte[review.Length], out _) is { Old.Resource: KafkaTopic old, New: KafkaTopic read }
                && ReferenceEquals(old.Spec, read.Spec);
        }, "a review with the object that the watch told of");

        (await server.Kubectl.RunAsync(default, "delete", "validatingwebhookconfiguration", "recorder")).MustSucceed();
        await stop.CancelAsync();
        await watching;
    }

    /// <summary>With text that can be written in several ways.</summary>
    private static KubeObject Topic(int write) => KubeObject.Of(ResourceKinds.Topics, new JsonObject
    {
        ["apiVersion"] = ResourceKinds.ApiVersion,
        ["kind"] = KafkaTopic.KindName,
        ["metadata"] = new JsonObject
        {
            ["name"] = "recorded",
            ["namespace"] = "streaming",
            ["labels"] = new JsonObject { [ReviewRecorder.Label] = "yes", ["write"] = $"{write}" },
            ["annotations"] = new JsonObject { ["example.com/note"] = "<b>\"fünf\" & more</b>\u2028\t/" },
        },
        ["spec"] = JsonNode.Parse("""{"clusterRef":{"name":"nowhere"},"partitions":3,"replicationFactor":1,"config":{"retention.ms":86400000}}"""),
    });
}
