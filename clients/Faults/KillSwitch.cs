using System.Diagnostics;

namespace GitOpsKafka.Clients.Faults;

/// <summary>
/// Counts the writes of this process and sends it SIGKILL before or after the configured write. No exception handler,
/// finally block or flush runs, as with an OOM kill or a node failure. Thread-safe.
/// </summary>
internal sealed class KillSwitch
{
    private readonly string _kind;
    private readonly int _targetWrite;
    private readonly bool _isAfter;
    private int _writeCount;

    /// <param name="killAt">The value of <see cref="FaultOptions.KillAt"/>.</param>
    public KillSwitch(string killAt)
    {
        var words = killAt.Split(' ');
        (_kind, _targetWrite, _isAfter) = (words[0], int.Parse(words[1]), words[2] == "after");
    }

    /// <summary>Performs a write, and kills the process if it is the configured one.</summary>
    /// <param name="kind">One of the kinds that <see cref="FaultOptions.KillAt"/> accepts.</param>
    /// <param name="description">Describes the write in the line that is printed before the kill.</param>
    public async Task<T> WriteAsync<T>(string kind, string description, Func<Task<T>> write)
    {
        var isTarget = (_kind == "any" || _kind == kind) && Interlocked.Increment(ref _writeCount) == _targetWrite;
        if (isTarget && !_isAfter)
            await KillProcessAsync("before", kind, description);
        var result = await write();
        if (isTarget)
            await KillProcessAsync("after", kind, description);
        return result;
    }

    public Task WriteAsync(string kind, string description, Func<Task> write) =>
        WriteAsync(kind, description, async () =>
        {
            await write();
            return true;
        });

    private static async Task KillProcessAsync(string when, string kind, string description)
    {
        await Console.Out.WriteLineAsync($"killed {when} {kind} {description}");
        using var self = Process.GetCurrentProcess();
        self.Kill();
        // The signal may take a moment to arrive, and the process must not write anything until then.
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System);
    }
}
