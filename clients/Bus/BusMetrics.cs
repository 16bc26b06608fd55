using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace GitOpsKafka.Clients.Bus;

/// <summary>Counts the events that are published to the event topic and consumed from it. Thread-safe.</summary>
public sealed class BusMetrics
{
    /// <summary>The name of the meter and of the activity source.</summary>
    public const string Name = "GitOpsKafka.Bus";

    private readonly Counter<long> _published;
    private readonly Counter<long> _confirmed;
    private readonly Counter<long> _consumed;
    private readonly Counter<long> _undecodable;
    private readonly Counter<long> _retried;
    private readonly Histogram<double> _confirmationDuration;
    private readonly Histogram<double> _attemptDuration;
    private Func<int> _pending = static () => 0;
    private Func<int> _open = static () => 0;

    public BusMetrics(IMeterFactory meters)
    {
        var meter = meters.Create(Name);
        _published = meter.CreateCounter<long>(
            "gitopskafka.bus.published",
            "{event}",
            "Events written durably to the spool"
        );
        _confirmed = meter.CreateCounter<long>("gitopskafka.bus.confirmed", "{event}", "Events confirmed by Kafka");
        _consumed = meter.CreateCounter<long>(
            "gitopskafka.bus.consumed",
            "{event}",
            "Records consumed from the event topic"
        );
        _undecodable = meter.CreateCounter<long>(
            "gitopskafka.bus.undecodable",
            "{event}",
            "Records that could not be decoded as events"
        );
        _retried = meter.CreateCounter<long>(
            "gitopskafka.bus.retried",
            "{event}",
            "Failed attempts to handle an event"
        );
        _confirmationDuration = meter.CreateHistogram<double>(
            "gitopskafka.bus.confirmation.duration",
            "s",
            "Time from publishing an event until Kafka confirms it"
        );
        _attemptDuration = meter.CreateHistogram(
            "gitopskafka.bus.attempt.duration",
            "s",
            "Duration of one attempt to handle an event",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = [0.01, 0.1, 0.5, 1, 5, 30, 120, 1800] }
        );
        meter.CreateObservableGauge(
            "gitopskafka.bus.pending",
            () => _pending(),
            "{event}",
            "Events in the spool that Kafka has not confirmed"
        );
        meter.CreateObservableGauge(
            "gitopskafka.bus.open",
            () => _open(),
            "{event}",
            "Consumed events that have not been handled yet"
        );
    }

    internal static ActivitySource Activities { get; } = new(Name);

    internal void RecordPublished(int count) => _published.Add(count);

    internal void RecordConfirmed(TimeSpan elapsed)
    {
        _confirmed.Add(1);
        _confirmationDuration.Record(elapsed.TotalSeconds);
    }

    internal void RecordConsumed() => _consumed.Add(1);

    internal void RecordUndecodable() => _undecodable.Add(1);

    internal void RecordRetry() => _retried.Add(1);

    internal void RecordAttempt(TimeSpan elapsed) => _attemptDuration.Record(elapsed.TotalSeconds);

    internal void ObservePending(Func<int> pending) => _pending = pending;

    internal void ObserveOpen(Func<int> open) => _open = open;
}
