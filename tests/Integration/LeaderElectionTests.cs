using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Worker.Runner.Guards;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests that real API servers create, renew and hand over a Lease as the simulated one does.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class LeaderElectionTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string LeaseName = "gitopskafka-handover";

    [SkippableFact]
    public Task One_of_two_racing_replicas_leads_and_is_fenced_after_the_handover() =>
        RunOnPlatformAsync(async () =>
        {
            await using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
            var meters = services.GetRequiredService<IMeterFactory>();
            await using var first = new Replica(CreateElector("reconciler-0", meters));
            await using var second = new Replica(CreateElector("reconciler-1", meters));
            var fence = new LeaderFence(Platform.Api);

            var elected = await Task.WhenAny(first.Term, second.Term);
            var (leader, standby) = elected == first.Term ? (first, second) : (second, first);
            var term = await elected;
            var published = term.AddTo(
                new PlatformEvent.ChangeUnblocked(ResourceKey.Parse("KafkaTopic/streaming/orders"), "Paused", default)
            );
            Assert.Equal(1, term.Epoch);
            Assert.False(await fence.HasTermEndedAsync(published, default));
            Assert.False(standby.Term.IsCompleted);

            await leader.StopAsync();

            Assert.Equal(term with { Epoch = 2 }, await standby.Term);
            Assert.True(await fence.HasTermEndedAsync(published, default));
        });

    private LeaderElector CreateElector(string identity, IMeterFactory meters)
    {
        var options = new LeaderElectionOptions
        {
            Enabled = true,
            Namespace = "streaming",
            Identity = identity,
        };
        var logger = NullLogger<LeaderElection>.Instance;
        return new LeaderElection(Platform.Api, Options.Create(options), meters, TimeProvider.System, logger).For(
            LeaseName
        );
    }

    private sealed class Replica : IAsyncDisposable
    {
        private readonly CancellationTokenSource _stop = new();
        private readonly TaskCompletionSource<LeaderTerm> _term = new(
            TaskCreationOptions.RunContinuationsAsynchronously
        );
        private readonly Task _running;

        public Replica(LeaderElector elector)
        {
            Term = _term.Task.WaitAsync(TimeSpan.FromMinutes(1));
            _running = elector.RunTermAsync(LeadAsync, _stop.Token);
        }

        /// <summary>Completes when the replica leads.</summary>
        public Task<LeaderTerm> Term { get; }

        public async Task StopAsync()
        {
            await _stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _running);
        }

        public async ValueTask DisposeAsync()
        {
            await StopAsync();
            _stop.Dispose();
        }

        private Task LeadAsync(LeaderTerm term, CancellationToken cancellationToken)
        {
            _term.TrySetResult(term);
            return Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
        }
    }
}
