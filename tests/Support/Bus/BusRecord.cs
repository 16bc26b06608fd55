namespace GitOpsKafka.Tests.Support.Bus;

/// <summary>An event in the log of a simulated bus. Immutable.</summary>
/// <param name="Offset">The position in the log, starting at 0 and without gaps.</param>
public sealed record BusRecord(long Offset, DateTimeOffset Time, PlatformEvent Event)
{
    public ResourceKey Key => Event.About;
}
