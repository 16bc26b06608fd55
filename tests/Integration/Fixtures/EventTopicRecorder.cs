using System.Diagnostics;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>Consumes the event topic and records each event with its arrival time. Thread-safe.</summary>
internal sealed class EventTopicRecorder : IAsyncDisposable
{
    private const int ListedEvents = 16;

    private readonly CancellationTokenSource _stop = new();
    private readonly AuditLogReader _reader;
    private readonly Lock _gate = new();
    private readonly Task _reading;
    private ImmutableList<Arrival> _arrivals = [];

    private EventTopicRecorder(AuditLogReader reader)
    {
        _reader = reader;
        _reading = Task.Run(ReadAsync);
    }

    public ImmutableList<Arrival> All
    {
        get
        {
            lock (_gate)
                return _arrivals;
        }
    }

    /// <summary>Waits until the event topic exists, then starts consuming.</summary>
    public static async Task<EventTopicRecorder> StartAsync(
        string bootstrapServers,
        string topic = "gitopskafka.changes"
    )
    {
        var reader = new AuditLogReader(
            new BusOptions
            {
                BootstrapServers = bootstrapServers,
                Topic = topic,
                SpoolDirectory = "unused",
            },
            NullLogger<AuditLogReader>.Instance
        );
        await Eventually.TrueAsync(
            async () => !(await reader.GetEndOffsetsAsync(CancellationToken.None)).IsEmpty,
            "the event topic",
            TimeSpan.FromSeconds(60)
        );
        return new EventTopicRecorder(reader);
    }

    /// <summary>Waits for the first event of the type that matches the predicate.</summary>
    /// <exception cref="TimeoutException">It did not arrive. The message lists the last events that did.</exception>
    public async Task<T> WaitForAsync<T>(Func<T, bool> predicate, string description, TimeSpan? timeout = null)
        where T : PlatformEvent
    {
        try
        {
            return await PollAsync(predicate, description, timeout);
        }
        catch (Xunit.Sdk.TrueException timedOut)
        {
            var last = string.Join('\n', All.TakeLast(ListedEvents).Select(arrival => Describe(arrival.Envelope.Data)));
            throw new TimeoutException($"{timedOut.Message}. Reading is {_reading.Status}, after:\n{last}", timedOut);
        }
    }

    private static string Describe(PlatformEvent data) =>
        $"{data.GetType().Name} {data.About} "
        + data switch
        {
            PlatformEvent.ChangeRequested request => $"{request.Operation} {request.ChangeId[..6]}",
            PlatformEvent.ChangeApplied applied => string.Join("; ", applied.Effects.TakeLast(2)),
            PlatformEvent.DriftDetected drift => string.Join("; ", drift.Deltas.Select(delta => delta.Path)),
            _ => "",
        };

    private async Task<T> PollAsync<T>(Func<T, bool> predicate, string description, TimeSpan? timeout)
        where T : PlatformEvent
    {
        var checkedCount = 0;
        return await Eventually.GetAsync(
            () =>
            {
                var all = All;
                var found = all.Skip(checkedCount)
                    .Select(arrival => arrival.Envelope.Data)
                    .OfType<T>()
                    .FirstOrDefault(predicate);
                checkedCount = all.Count;
                return Task.FromResult(found);
            },
            description,
            timeout ?? TimeSpan.FromSeconds(60)
        );
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _reading;
        _stop.Dispose();
    }

    private async Task ReadAsync()
    {
        try
        {
            await foreach (var record in _reader.ReadAsync(new AuditLogStart.Beginning(), follow: true, _stop.Token))
            {
                var timestamp = Stopwatch.GetTimestamp();
                if (EventCodec.Decode(record.Bytes) is DecodedEvent.Known known)
                {
                    lock (_gate)
                        _arrivals = _arrivals.Add(new Arrival(known.Envelope, timestamp));
                }
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // The platform is shutting down.
        }
    }

    /// <summary>An event and its arrival time.</summary>
    /// <param name="Timestamp">A <see cref="Stopwatch"/> timestamp.</param>
    public sealed record Arrival(EventEnvelope Envelope, long Timestamp);
}
