namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>The measurements of one outage history. Immutable.</summary>
/// <param name="Recovery">
/// For each kind, the time from the end of the outage until all its resources reached their desired state.
/// </param>
/// <param name="EventsDuringOutage">The number of change events that were published during the outage.</param>
/// <param name="RequestsAtRest">The number of changes that were requested in the minute after the recovery.</param>
/// <param name="BystanderDelay">How long a topic of another cluster took to become Ready during the outage.</param>
/// <param name="DriftEvents">
/// The number of drift events for topics, users, schemas and connectors. No history contains real drift.
/// </param>
internal sealed record OutageReport(
    IReadOnlyDictionary<string, TimeSpan> Recovery,
    int EventsDuringOutage,
    int RequestsAtRest,
    TimeSpan BystanderDelay,
    int DriftEvents,
    IReadOnlyList<string> Trace
)
{
    public TimeSpan Slowest => Recovery.Values.Max();
}
