using System.Threading.Channels;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Loop;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class DeletionConfirmationTests
{
    /// <summary>
    /// Commit 2 moves a manifest from a to b, and commit 3 moves it back between the polls of the two sources. Neither
    /// source then has the manifest, although every head had it.
    /// </summary>
    [Fact]
    public async Task Push_between_the_polls_of_two_sources_needs_another_round()
    {
        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        var api = new SimulatedKubernetes(TimeProvider.System, new Random(1));
        var caches = new WatchCaches(api, null, TimeProvider.System, new Random(1), NullLoggerFactory.Instance);
        var sources = new TrackedSources();
        var a = new ScriptedSource("a", caches, sources);
        var b = new ScriptedSource("b", caches, sources);
        var running = Task.WhenAll(
            caches.RunAsync(stop.Token),
            a.Tracker.RunAsync(stop.Token),
            b.Tracker.RunAsync(stop.Token)
        );
        var confirmation = new DeletionConfirmation(a.Tracker);
        await Task.WhenAll(a.RespondAsync(2, stop.Token), b.RespondAsync(1, stop.Token));
        var deleting = a.Tracker.Current!;

        confirmation.Request(deleting);
        await Task.WhenAll(a.RespondAsync(2, stop.Token), b.RespondAsync(3, stop.Token));
        Assert.Null(confirmation.TakeConfirmed());

        confirmation.Request(deleting);
        await Task.WhenAll(a.RespondAsync(2, stop.Token), b.RespondAsync(3, stop.Token));
        Assert.Same(deleting, confirmation.TakeConfirmed());

        await stop.CancelAsync();
        await running.ConfigureAwait(
            ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing
        );
    }

    private sealed class ScriptedSource : IDesiredSource
    {
        private readonly Channel<Revision> _responses = Channel.CreateUnbounded<Revision>();

        public ScriptedSource(string name, WatchCaches caches, TrackedSources sources)
        {
            Key = ResourceKey.Of("GitSource", "payments", name);
            Tracker = new RevisionTracker(
                this,
                new RevisionSequence(),
                caches,
                new WakeUpSignal(TimeProvider.System),
                LoopIntervals.Default,
                sources,
                NullLogger<RevisionTracker>.Instance
            );
        }

        public ResourceKey Key { get; }

        public RevisionTracker Tracker { get; }

        public async Task<Revision> ReadAsync(CancellationToken cancellationToken) =>
            await _responses.Reader.ReadAsync(cancellationToken);

        /// <summary>Ends the next poll with the commit of this number.</summary>
        public async Task RespondAsync(int number, CancellationToken cancellationToken)
        {
            var seenVersion = Tracker.Activity.Version;
            var commit = new Commit(Key, "", "main", $"{number:x40}", "", "", "", DateTimeOffset.UnixEpoch, number);
            var revision =
                Tracker.Current is { } current && current.Commit.Sequence == number
                    ? current
                    : new Revision(commit, ImmutableSortedDictionary<ResourceKey, DesiredResource>.Empty, [], []);
            await _responses.Writer.WriteAsync(revision, cancellationToken);
            await Tracker.Activity.WaitAsync(seenVersion, cancellationToken);
        }
    }
}
