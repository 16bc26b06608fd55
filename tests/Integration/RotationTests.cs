using System.Diagnostics;
using System.Text;
using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Integration.Crashes;
using GitOpsKafka.Tests.Integration.Fixtures;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Integration;

/// <summary>The webhook makes its own certificates, and a real API server goes on to trust them.</summary>
public abstract class RotationTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    /// <summary>Each takes some seconds.</summary>
    private static int Rotations => Campaign.IsSoak ? 20 : 2;

    /// <summary>Both replicas judge each write.</summary>
    private static int WritesPerSecond => Campaign.IsSoak ? 500 : 25;

    /// <summary>New replicas compile their code, and on a small machine the load would fall short meanwhile.</summary>
    private static TimeSpan WarmUp => TimeSpan.FromSeconds(Campaign.IsSoak ? 30 : 0);

    [SkippableFact]
    public Task Rotations_refuse_no_request() => OnPlatformAsync(async () =>
    {
        LoopbackPort one = LoopbackPort.Reserve(), other = LoopbackPort.Reserve();
        await using var site = await ReplicaSite.BuildAsync(Platform, "rotation", one.Address, other.Address);
        await using var first = await site.StartAsync(one);
        await using var second = await site.StartAsync(other);
        await site.UntilWrittenAsync();
        var before = await WarmUpAsync(site);
        await using var load = new WriteLoad(site.WriteAsync, WritesPerSecond);
        var begun = Stopwatch.GetTimestamp();

        for (var rotation = 1; rotation <= Rotations; rotation++)
        {
            await RotateAsync(site, $"{rotation}");
            await load.ThrowIfFailedAsync();
        }

        var time = Stopwatch.GetElapsedTime(begun).TotalSeconds;
        var written = await load.StopAsync();
        Output.WriteLine($"{Rotations} rotations in {time:0} s: none of {written} writes refused, {written / time:0} a second, each judged by both replicas");
        Assert.True(written > 10 * Rotations, $"{written} writes");
        await Eventually.TrueAsync(async () => Math.Min(await first.ReviewsAsync(), await second.ReviewsAsync()) >= before + written, "both replicas to have counted each write");
    });

    /// <returns>How many writes there were.</returns>
    private static async Task<int> WarmUpAsync(ReplicaSite site)
    {
        await using var load = new WriteLoad(site.WriteAsync, WritesPerSecond);
        await Task.Delay(WarmUp);
        return await load.StopAsync();
    }

    /// <summary>Done when one authority is left, and it is another.</summary>
    private async Task RotateAsync(ReplicaSite site, string request)
    {
        var before = await TrustedAsync(site);
        (await Platform.Kubectl.RunAsync(default, "-n", site.Secret.Namespace, "annotate", "secret", site.Secret.Name, $"{RotationRequests.Annotation}={request}", "--overwrite")).MustSucceed();
        await Eventually.TrueAsync(async () => await TrustedAsync(site) is [var only] && !before.Contains(only), $"rotation {request} to end");
    }

    /// <summary>Authorities that both replicas are trusted by.</summary>
    private async Task<IReadOnlyList<Certificate>> TrustedAsync(ReplicaSite site)
    {
        var bundles = (await LiveAsync(site.Registration)).Json.GetProperty("webhooks").EnumerateArray()
            .Select(webhook => webhook.GetProperty("clientConfig").TryGetProperty("caBundle", out var bundle) ? Encoding.UTF8.GetString(bundle.GetBytesFromBase64()) : "");
        return [.. bundles.SelectMany(bundle => Certificate.ReadAll(bundle)).Distinct()];
    }
}

[Collection(OldServerCollection.Name)]
public sealed class OldServerRotationTests(OldServerPlatform platform, ITestOutputHelper output) : RotationTests(platform, output);

[Collection(ModernServerCollection.Name)]
public sealed class ModernServerRotationTests(ModernServerPlatform platform, ITestOutputHelper output) : RotationTests(platform, output);
