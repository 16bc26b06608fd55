using System.Text.Json.Nodes;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Topics;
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
/// Tests the assumption that makes admission fast (see <see cref="PreparsedObjects"/>): an API server serializes an
/// object identically for a webhook and for a watch. Kubernetes 1.20 omits managedFields from the old object in a
/// server-side apply, so there the webhook parses the whole object.
/// </summary>
[Collection(ModernAdmissionCollection.Name)]
public sealed class LiveObjectBytesTests(ModernAdmissionApiServer server)
{
    [SkippableFact]
    public async Task Admission_requests_contain_the_watched_object_byte_for_byte()
    {
        Skip.If(server.SkipReason is not null, server.SkipReason);
        using var folder = new TempFolder("recorder");
        await using var recorder = new ReviewRecorder(folder, server.Ca);
        await recorder.StartAsync();
        await server.Api.ApplyAsync(Topic(0), new ApplyOptions("author"), default);
        using var stop = new CancellationTokenSource();
        var caches = new WatchCaches(
            [new WatchScope(ResourceKinds.Topics, "streaming")],
            server.Api,
            TimeProvider.System,
            new Random(1),
            NullLoggerFactory.Instance
        );
        var watching = caches.RunAsync(stop.Token);
        await caches.WaitForSyncAsync(default);
        (await server.Kubectl.ApplyAsync(recorder.Configuration, default)).EnsureSuccess();

        // Retry, because the watch may lag behind the last write, and the API server picks up the webhook configuration
        // with a delay.
        var write = 0;
        await Eventually.TrueAsync(
            async () =>
            {
                var related = new LiveRelatedResources(ObservedState.Unknown with { Objects = caches.Observe() });
                await server.Api.ApplyAsync(Topic(++write), new ApplyOptions("author"), default);
                return recorder.LastReview is { } review
                    && PreparsedObjects.Extract(new(review), related, new byte[review.Length], out _)
                        is { Old.Resource: KafkaTopic old, New: KafkaTopic updated }
                    && ReferenceEquals(old.Spec, updated.Spec);
            },
            "an admission request that contains the watched object"
        );

        (
            await server.Kubectl.RunAsync(default, "delete", "validatingwebhookconfiguration", "recorder")
        ).EnsureSuccess();
        await stop.CancelAsync();
        await watching;
    }

    /// <summary>Returns a topic whose annotation has characters that JSON can escape in several forms.</summary>
    private static KubeObject Topic(int write) =>
        KubeObject.Of(
            ResourceKinds.Topics,
            new JsonObject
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
                ["spec"] = JsonNode.Parse(
                    """{"clusterRef":{"name":"nowhere"},"partitions":3,"replicationFactor":1,"config":{"retention.ms":86400000}}"""
                ),
            }
        );
}
