namespace GitOpsKafka.Tests.Simulation.Pushes;

/// <summary>
/// Runs the product's Git source inside a simulation. The source works on its own threads, so each read stops the
/// simulation until it has finished, and then takes a random virtual time.
/// </summary>
/// <param name="onRead">Receives the result of each successful read.</param>
internal sealed class BlockingSource(IDesiredSource inner, TimeProvider clock, Random random, Action<Revision> onRead)
    : IDesiredSource
{
    private static readonly double[] Latencies = [0.01, 0.01, 0.05, 0.3, 2];

    public ResourceKey Key => inner.Key;

    public async Task<Revision> ReadAsync(CancellationToken cancellationToken)
    {
        await DelayAsync(cancellationToken);
        var reading = ReadOnAnotherThread();
        await DelayAsync(cancellationToken);
        var revision = await reading;
        onRead(revision);
        return revision;
    }

    /// <returns>A completed task.</returns>
    private Task<Revision> ReadOnAnotherThread()
    {
        Task<Revision> reading = null!;
        var thread = new Thread(() =>
        {
            reading = inner.ReadAsync(CancellationToken.None);
            ((IAsyncResult)reading).AsyncWaitHandle.WaitOne();
        });
        thread.Start();
        thread.Join();
        return reading;
    }

    private Task DelayAsync(CancellationToken cancellationToken) =>
        Task.Delay(TimeSpan.FromSeconds(Latencies[random.Next(Latencies.Length)]), clock, cancellationToken);
}
