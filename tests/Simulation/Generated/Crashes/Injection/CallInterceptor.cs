using GitOpsKafka.Tests.Support.Faults;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>The point through which all ports of one incarnation send their calls.</summary>
internal sealed class CallInterceptor(TargetedFaults faults, ControlledProcess process, ProcessIncarnation incarnation)
{
    public ControlledProcess Process => process;

    public TimeSpan Now => faults.Now;

    public async Task BeforeReadAsync(CancellationToken cancellationToken)
    {
        await process.WaitWhileFrozenAsync(cancellationToken);
        incarnation.ThrowIfCrashed();
    }

    public async Task<T> WriteAsync<T>(WriteChannel channel, string operation, string target, Func<Task<T>> send)
    {
        incarnation.ThrowIfCrashed();
        var write = faults.Identify(process.Name, channel, operation, target);
        await faults.BeforeWriteAsync(write);
        await process.WaitWhileFrozenAsync(CancellationToken.None);
        incarnation.ThrowIfCrashed();
        var versionBefore = faults.StoreVersion;
        var isAccepted = false;
        try
        {
            var response = await send();
            isAccepted = true;
            return response;
        }
        finally
        {
            faults.AfterWrite(
                write,
                channel == WriteChannel.Kubernetes ? faults.StoreVersion != versionBefore : isAccepted
            );
            // A process that has crashed receives neither the response nor the rejection.
            incarnation.ThrowIfCrashed();
        }
    }

    public Task WriteAsync(WriteChannel channel, string operation, string target, Func<Task> send) =>
        WriteAsync(channel, operation, target, async () =>
        {
            await send();
            return true;
        });
}
