using System.Diagnostics;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests that a real API server keeps trusting the webhook while the webhook rotates its self-managed certificates.
/// </summary>
[Collection(LivePlatformCollection.Name)]
public sealed class RotationTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    /// <summary>The number of rotations. Each rotation takes a few seconds.</summary>
    private static int Rotations => Campaign.IsSoak ? 20 : 2;

    /// <summary>The write rate. Both replicas validate each write.</summary>
    private static int WritesPerSecond => Campaign.IsSoak ? 500 : 25;

    /// <summary>
    /// The time that new replicas get for JIT compilation, during which a small machine would not reach the target
    /// load.
    /// </summary>
    private static TimeSpan WarmUpTime => TimeSpan.FromSeconds(Campaign.IsSoak ? 30 : 0);

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Certificate_rotation_fails_no_request() =>
        RunOnPlatformAsync(async () =>
        {
            LoopbackPort firstPort = LoopbackPort.Reserve(),
                secondPort = LoopbackPort.Reserve();
            await using var site = await WebhookReplicaEnvironment.BuildAsync(
                Platform,
                "rotation",
                firstPort.Address,
                secondPort.Address
            );
            await using var first = await site.StartAsync(firstPort);
            await using var second = await site.StartAsync(secondPort);
            await site.WaitForFirstWriteAsync();
            var warmUpWrites = await WarmUpAsync(site);
            await using var load = new WriteLoad(site.WriteAsync, WritesPerSecond);
            var startTimestamp = Stopwatch.GetTimestamp();

            for (var rotation = 1; rotation <= Rotations; rotation++)
            {
                await RotateAsync(site, $"{rotation}");
                await load.ThrowIfFailedAsync();
            }

            var elapsedSeconds = Stopwatch.GetElapsedTime(startTimestamp).TotalSeconds;
            var writeCount = await load.StopAsync();
            Output.WriteLine(
                $"{Rotations} rotations in {elapsedSeconds:0} s: none of {writeCount} writes failed, "
                    + $"{writeCount / elapsedSeconds:0} per second, each validated by both replicas"
            );
            Assert.True(writeCount > 10 * Rotations, $"{writeCount} writes");
            await Eventually.TrueAsync(
                async () =>
                    Math.Min(await first.GetReviewCountAsync(), await second.GetReviewCountAsync())
                    >= warmUpWrites + writeCount,
                "both replicas to have counted each write"
            );
        });

    /// <summary>Generates load for the warm-up time.</summary>
    /// <returns>The number of writes.</returns>
    private static async Task<int> WarmUpAsync(WebhookReplicaEnvironment site)
    {
        await using var load = new WriteLoad(site.WriteAsync, WritesPerSecond);
        await Task.Delay(WarmUpTime);
        return await load.StopAsync();
    }

    /// <summary>Requests a rotation and waits until the CA bundles contain only one CA, which is new.</summary>
    private async Task RotateAsync(WebhookReplicaEnvironment site, string request)
    {
        var previousCas = await GetTrustedCasAsync(site);
        (
            await Platform.Kubectl.RunAsync(
                default,
                "-n",
                site.Secret.Namespace,
                "annotate",
                "secret",
                site.Secret.Name,
                $"{RotationRequests.Annotation}={request}",
                "--overwrite"
            )
        ).EnsureSuccess();
        await Eventually.TrueAsync(
            async () => await GetTrustedCasAsync(site) is [var remainingCa] && !previousCas.Contains(remainingCa),
            $"rotation {request} to finish"
        );
    }

    /// <summary>
    /// Returns the distinct CAs in the CA bundles that the API server uses to verify the two replicas.
    /// </summary>
    private async Task<IReadOnlyList<Certificate>> GetTrustedCasAsync(WebhookReplicaEnvironment site)
    {
        var bundles = (await GetLiveAsync(site.WebhookConfiguration))
            .Json.GetProperty("webhooks")
            .EnumerateArray()
            .Select(webhook =>
                webhook.GetProperty("clientConfig").TryGetProperty("caBundle", out var bundle)
                    ? Encoding.UTF8.GetString(bundle.GetBytesFromBase64())
                    : ""
            );
        return [.. bundles.SelectMany(bundle => Certificate.ReadAll(bundle)).Distinct()];
    }
}
