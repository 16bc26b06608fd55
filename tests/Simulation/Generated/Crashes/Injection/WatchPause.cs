namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>
/// A period in which watches deliver nothing. They then expire, so the process lists the objects again and never sees
/// the states in between.
/// </summary>
/// <param name="kind">The kind whose watch is paused, or null for all kinds.</param>
internal sealed class WatchPause(string? kind, TimeSpan until)
{
    public TimeSpan Until => until;

    public bool HasHiddenEvents { get; private set; }

    public bool Hides(string eventKind, TimeSpan now)
    {
        var isHidden = now < until && (kind is null || kind == eventKind);
        HasHiddenEvents |= isHidden;
        return isHidden;
    }
}
