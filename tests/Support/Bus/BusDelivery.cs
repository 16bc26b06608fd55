namespace GitOpsKafka.Tests.Support.Bus;

/// <summary>Decides randomly which delivery faults affect each event. Thread-safe.</summary>
internal sealed class BusDelivery(TimeProvider clock, Random random, Func<BusFaults> faults)
{
    private readonly Lock _lock = new();

    public bool ShouldDuplicate() => Occurs(faults().Duplicate);

    public bool ShouldReorder() => Occurs(faults().ReorderWithinKey);

    public Task DelayAsync(CancellationToken cancellationToken) =>
        Occurs(faults().Delay)
            ? Task.Delay(NextRandom() * faults().MaxDelay, clock, cancellationToken)
            : Task.CompletedTask;

    private bool Occurs(double probability) => probability > 0 && NextRandom() < probability;

    private double NextRandom()
    {
        lock (_lock)
            return random.NextDouble();
    }
}
