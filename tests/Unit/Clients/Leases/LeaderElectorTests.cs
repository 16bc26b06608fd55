using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Unit.Clients.Leases;

/// <summary>Runs several replicas on a virtual clock. Every test also checks that no two of them work at once.</summary>
public sealed class LeaderElectorTests
{
    private static readonly ObjectKey Key = new(ResourceType.Leases, Elections.Namespace, "gitopskafka-reconciler");

    private readonly VirtualClock _clock = new();
    private readonly SimulatedKubernetes _api;
    private readonly List<Replica> _replicas = [];
    private int _mostWorking;

    public LeaderElectorTests() => _api = new SimulatedKubernetes(_clock, new Random(1));

    [Fact]
    public void First_replica_leads_immediately_and_keeps_its_term() =>
        Run(async () =>
        {
            var first = Start("reconciler-0");
            var second = Start("reconciler-1");
            Assert.True(first.IsWorking);

            await WaitAsync(600);

            Assert.Equal(1, Assert.Single(first.Terms).Epoch);
            Assert.Empty(second.Terms);
            Assert.True(second.Elector.HasSeenOtherLeader);
            Assert.False(second.Elector.IsLeader);
        });

    [Theory]
    [InlineData(Connection.Refused)]
    [InlineData(Connection.Hangs)]
    public void Partitioned_leader_stops_before_the_standby_takes_over(Connection fault) =>
        Run(async () =>
        {
            var first = Start("reconciler-0");
            var second = Start("reconciler-1");
            await WaitAsync(5);

            first.Api.State = fault;
            await WaitAsync(10);
            Assert.Equal((false, false), (first.IsWorking, second.IsWorking));
            await WaitAsync(9);
            Assert.Equal(2, Assert.Single(second.Terms).Epoch);

            first.Api.State = Connection.Healthy;
            await WaitAsync(60);
            Assert.Equal((1, 1), (first.Terms.Count, first.EndedTerms));
            Assert.True(second.IsWorking);
        });

    [Fact]
    public void Stopping_leader_hands_over_without_waiting_for_the_expiry() =>
        Run(async () =>
        {
            var first = Start("reconciler-0");
            var second = Start("reconciler-1");
            await WaitAsync(5);

            await first.StopAsync();
            await WaitAsync(2);

            Assert.Equal(2, Assert.Single(second.Terms).Epoch);
        });

    [Theory]
    [InlineData(Connection.Refused)]
    [InlineData(Connection.LosesWriteResponses)]
    public void Only_replica_resumes_its_term_after_an_outage(Connection fault) =>
        Run(async () =>
        {
            var only = Start("reconciler-0");

            only.Api.State = fault;
            await WaitAsync(120);
            Assert.False(only.IsWorking);
            only.Api.State = Connection.Healthy;
            await WaitAsync(3);

            Assert.True(only.IsWorking);
            Assert.Equal([1, 1], only.Terms.Select(term => term.Epoch));
            Assert.Equal(0, only.EndedTerms);
        });

    [Fact]
    public void Restarted_process_replaces_its_predecessor_immediately_in_a_new_term() =>
        Run(
            async () =>
            {
                Start("reconciler-0").Api.State = Connection.Refused;
                await WaitAsync(1);

                Assert.Equal(2, Assert.Single(Start("reconciler-0").Terms).Epoch);
            },
            // The predecessor stands for a process that was killed.
            mostWorking: 2
        );

    [Fact]
    public void Deleted_lease_ends_the_term_although_the_epoch_repeats() =>
        Run(async () =>
        {
            var only = Start("reconciler-0");

            await _api.DeleteAsync(Key, null, default);
            await WaitAsync(3);

            Assert.Equal([1, 1], only.Terms.Select(term => term.Epoch));
            Assert.NotEqual(only.Terms[0], only.Terms[1]);
        });

    [Fact]
    public void Failed_work_releases_the_lease() =>
        Run(
            async () =>
            {
                var election = Elections.Create(_api, "reconciler-0", _clock);

                await Assert.ThrowsAsync<FormatException>(() =>
                    election.RunAsync(Key.Name, _ => Task.FromException(new FormatException()), default)
                );

                Assert.Empty(new Lease((await _api.GetAsync(Key, default))!).Holder);
            },
            mostWorking: 0
        );

    [Fact]
    public async Task Disabled_election_runs_the_work_without_any_request()
    {
        var api = new PartitionedKubernetes(_api) { State = Connection.Hangs };
        var runs = 0;

        await Elections
            .Create(api, "reconciler-0", _clock, isEnabled: false)
            .RunAsync(Key.Name, _ => Task.FromResult(++runs), default);

        Assert.Equal(1, runs);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Random_faults_never_yield_two_leaders_or_reuse_an_epoch(int seed) =>
        Run(async () =>
        {
            var random = new Random(seed);
            Replica[] replicas = [Start("reconciler-0"), Start("reconciler-1"), Start("reconciler-2")];
            for (var step = 0; step < 150; step++)
            {
                replicas[random.Next(3)].Api.State = random.GetItems(Enum.GetValues<Connection>(), 1)[0];
                await WaitAsync(random.NextDouble() * 20);
            }

            _replicas.ForEach(replica => replica.Api.State = Connection.Healthy);
            await WaitAsync(30);

            Assert.Single(replicas, replica => replica.IsWorking);
            var epochs = replicas.SelectMany(replica => replica.Terms.Distinct()).Select(term => term.Epoch).ToList();
            Assert.True(epochs.Count > 3);
            Assert.Distinct(epochs);
        });

    [Theory]
    [InlineData("gitopskafka-worker", "^gitopskafka-worker$")]
    [InlineData("Team_A workers", "^gitopskafka-[0-9a-f]{16}$")]
    public void Any_consumer_group_has_a_valid_lease_name(string group, string pattern) =>
        Assert.Matches(pattern, Lease.ToName(group));

    private void Run(Func<Task> test, int mostWorking = 1) =>
        new SimulationLoop(_clock).Run(async () =>
        {
            await test();
            Assert.Equal(mostWorking, _mostWorking);
            foreach (var replica in _replicas)
            {
                replica.Api.State = Connection.Refused;
                await replica.StopAsync();
                replica.Dispose();
            }
        });

    private Replica Start(string identity)
    {
        var api = new PartitionedKubernetes(_api);
        var replica = new Replica(api, Elections.Create(api, identity, _clock).For(Key.Name));
        _replicas.Add(replica);
        replica.Start(() => _mostWorking = Math.Max(_mostWorking, _replicas.Count(other => other.IsWorking)));
        return replica;
    }

    private Task WaitAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), _clock);

    private sealed class Replica(PartitionedKubernetes api, LeaderElector elector) : IDisposable
    {
        private readonly CancellationTokenSource _stop = new();
        private Task _running = Task.CompletedTask;

        public PartitionedKubernetes Api => api;

        public LeaderElector Elector => elector;

        /// <summary>The term of each start of the work.</summary>
        public List<LeaderTerm> Terms { get; } = [];

        public int EndedTerms { get; private set; }

        public bool IsWorking { get; private set; }

        public void Start(Action onWorking) => _running = RunAsync(onWorking);

        public Task<OperationCanceledException> StopAsync()
        {
            Cancel();
            return Assert.ThrowsAnyAsync<OperationCanceledException>(() => _running);
        }

        public void Dispose() => _stop.Dispose();

        private void Cancel() => _stop.Cancel();

        private async Task RunAsync(Action onWorking)
        {
            while (true)
            {
                await elector.RunTermAsync(WorkAsync, _stop.Token);
                EndedTerms++;
            }

            async Task WorkAsync(LeaderTerm term, CancellationToken cancellationToken)
            {
                Terms.Add(term);
                IsWorking = true;
                onWorking();
                var canceled = new TaskCompletionSource();
                using var registration = cancellationToken.Register(canceled.SetResult);
                await canceled.Task;
                IsWorking = false;
            }
        }
    }
}
