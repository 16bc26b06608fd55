using System.Diagnostics;

namespace GitOpsKafka.Tests.Support;

/// <summary>Polls until a condition is true, and fails the test after a timeout.</summary>
internal static class Eventually
{
    /// <summary>
    /// The timeout is long because CPU and disk are shared. Only a failing test waits for all of it, and only once.
    /// </summary>
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(90);

    public static async Task<T> GetAsync<T>(Func<Task<T?>> find, string description, TimeSpan? timeout = null)
        where T : class
    {
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            if (await find() is { } found)
                return found;
            var waited = Stopwatch.GetElapsedTime(started);
            Assert.True(waited < (timeout ?? DefaultTimeout), $"Timed out waiting for {description}");
            // Poll less often over time, because polling competes for CPU with the awaited work.
            await Task.Delay(Math.Clamp((int)(waited.TotalMilliseconds / 20), 50, 300));
        }
    }

    public static Task TrueAsync(Func<Task<bool>> condition, string description, TimeSpan? timeout = null) =>
        GetAsync(async () => await condition() ? "" : null, description, timeout);
}
