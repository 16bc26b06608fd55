using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Connections;

namespace GitOpsKafka.Tests.Integration.Import;

/// <summary>
/// An application that produces records and consumes them in a group. It creates a new producer for each record, so it
/// also notices a changed password.
/// </summary>
internal sealed class ExistingClient : IAsyncDisposable
{
    public const string Topic = "checkout.events";
    public const string Group = "checkout";

    private readonly CancellationTokenSource _stop = new();
    private readonly ClientSecurity _security;
    private readonly Task _run;
    private volatile int _roundTrips;

    public ExistingClient(ResolvedConnection connection)
    {
        _security = new ClientSecurity(connection, TimeProvider.System);
        _run = Task.Run(RunAsync);
    }

    public ConcurrentQueue<string> Errors { get; } = [];

    /// <summary>The number of records that were produced, consumed and committed.</summary>
    public int RoundTrips => _run.IsFaulted ? throw _run.Exception : _roundTrips;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run;
        _stop.Dispose();
    }

    private async Task RunAsync()
    {
        var group = new Dictionary<string, string> { ["group.id"] = Group, ["auto.offset.reset"] = "earliest" };
        using var consumer = new ConsumerBuilder<Ignore, string>(_security.Configure(group))
            .SetErrorHandler((_, error) => Errors.Enqueue(error.Reason))
            .Build();
        consumer.Subscribe(Topic);
        while (!_stop.IsCancellationRequested)
        {
            using var producer = new ProducerBuilder<Null, string>(
                _security.Configure(new Dictionary<string, string>())
            )
                .SetErrorHandler((_, error) => Errors.Enqueue(error.Reason))
                .Build();
            await producer.ProduceAsync(Topic, new Message<Null, string> { Value = "order" });
            consumer.Commit(
                consumer.Consume(TimeSpan.FromSeconds(60)) ?? throw new TimeoutException("A record was lost.")
            );
            Interlocked.Increment(ref _roundTrips);
            await Task.Delay(TimeSpan.FromMilliseconds(250));
        }

        consumer.Close();
    }
}
