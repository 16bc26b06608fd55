namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Polls a resource during a change, as Flux and Argo CD do, and fails the test if the resource reports Ready before
/// the change is complete.
/// </summary>
/// <param name="previousGeneration">The generation before the change was requested, or 0 for a new resource.</param>
internal sealed class EarlyReadyDetector(
    RealPlatform platform,
    string resource,
    string @namespace,
    long previousGeneration,
    Func<Task<bool>> isDone
)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    public static async Task<long> GetGenerationAsync(RealPlatform platform, string resource, string @namespace) =>
        GenerationOf((await platform.FindAsync(resource, @namespace))!.Value);

    /// <summary>Polls until <paramref name="work"/> completes.</summary>
    /// <returns>The number of polls.</returns>
    public async Task<int> WatchAsync(Task work)
    {
        var polls = 0;
        for (; !work.IsCompleted; polls++)
        {
            // Read the resource first. Work that is incomplete afterward was also incomplete when the status was read.
            if (
                await platform.FindAsync(resource, @namespace) is { } live
                && GenerationOf(live) > previousGeneration
                && Kstatus.Of(live) == "Current"
                && !await isDone()
            )
                Assert.Fail($"{resource} reports Ready before the change is complete: {live.GetProperty("status")}");
            await Task.Delay(Interval);
        }

        await work;
        return polls;
    }

    private static long GenerationOf(JsonElement live) =>
        live.GetProperty("metadata").GetProperty("generation").GetInt64();
}
