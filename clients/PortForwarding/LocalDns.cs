using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>Checks whether this machine resolves a name. It looks up each name once. Thread-safe.</summary>
/// <param name="lookUp">Returns whether the name has an address.</param>
internal sealed class LocalDns(Func<string, Task<bool>> lookUp, TimeProvider time)
{
    /// <summary>
    /// A resolver can take many seconds to give up on an unknown name. The lookup continues after this time, and a late
    /// success applies to later connections.
    /// </summary>
    public static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, Lazy<Lookup>> _lookups = new(StringComparer.OrdinalIgnoreCase);

    public static LocalDns OfMachine() => new(LookUpAsync, TimeProvider.System);

    public async Task<bool> ResolvesAsync(string host, CancellationToken cancellationToken)
    {
        var lookup = _lookups.GetOrAdd(host, name => new Lazy<Lookup>(() => Start(name))).Value;
        await Task.WhenAny(lookup.Outcome, lookup.Deadline).WaitAsync(cancellationToken);
        return lookup.Outcome.IsCompleted && await lookup.Outcome;
    }

    private Lookup Start(string host) => new(lookUp(host), Task.Delay(MaxWait, time));

    /// <summary>Uses a dedicated thread, because .NET would block a thread of the pool for the whole lookup.</summary>
    private static Task<bool> LookUpAsync(string host) =>
        Task.Factory.StartNew(
            () => HasAddress(host),
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

    private static bool HasAddress(string host)
    {
        try
        {
            return Dns.GetHostAddresses(host).Length > 0;
        }
        catch (Exception failure) when (failure is SocketException or ArgumentException)
        {
            return false;
        }
    }

    private sealed record Lookup(Task<bool> Outcome, Task Deadline);
}
