using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Worker.Clusters.Quorums;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Quorums;

public sealed class DiskLossRecorderTests
{
    private readonly MemoryEventPublisher _publisher = new();
    private readonly DiskLossRecorder _recorder;

    public DiskLossRecorderTests() =>
        _recorder = new DiskLossRecorder(
            _publisher,
            new WorkerAssignment(),
            new FakeTimeProvider(),
            NullLogger<DiskLossRecorder>.Instance
        );

    [Fact]
    public async Task Broker_that_returns_with_another_directory_is_recorded_once()
    {
        await CheckAsync([Replica(1, directory: 1)]);
        await CheckAsync([]);
        _publisher.IsFull = true;
        await CheckAsync([Replica(1, directory: 2)]);
        _publisher.IsFull = false;
        await CheckAsync([Replica(1, directory: 2), Replica(1, directory: 1, idleSeconds: 60)]);
        await CheckAsync([Replica(1, directory: 1, idleSeconds: 90)]);
        await CheckAsync([Replica(1, directory: 2)]);

        Assert.Equal(
            [$"disk.lost orders-brokers-1 lost its disk: directory {Id(2)} replaced {Id(1)}"],
            _publisher.Lines
        );
    }

    [Fact]
    public async Task New_worker_finds_the_lost_disk_of_a_voter_in_the_quorum()
    {
        await CheckAsync([Replica(1000, directory: 2)], voter: Replica(1000, directory: 1, idleSeconds: 600));

        Assert.StartsWith("disk.lost orders-controllers-0 ", Assert.Single(_publisher.Lines), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Broker_that_is_added_again_after_a_scale_in_has_lost_nothing()
    {
        await CheckAsync([Replica(1, directory: 1)]);
        await CheckAsync([], brokers: 1);
        await CheckAsync([Replica(1, directory: 2), Replica(1, directory: 1, idleSeconds: 60)]);

        Assert.Empty(_publisher.Lines);
    }

    private static DirectoryId Id(int directory) => new(new Guid(directory, 0, 0, new byte[8]));

    private static VoterView Replica(int node, int directory, int idleSeconds = 0) =>
        new(node, 0, TimeSpan.FromSeconds(idleSeconds)) { Directory = Id(directory) };

    private Task CheckAsync(VoterView[] observers, VoterView? voter = null, int brokers = 2)
    {
        const string Storage = """ "storage": {"volumes": [{"id": 0, "size": "1Gi"}]} """;
        var cluster = World.ClusterOf(
            $$"""
            "version": "4.2.1", "controllers": {"replicas": 1, {{Storage}} },
            "brokers": {"replicas": {{brokers}}, {{Storage}} }
            """
        );
        var quorum = new QuorumView(1000, voter is null ? [] : [voter]) { Observers = [.. observers] };
        return _recorder.CheckAsync(cluster.Manifest, new World().Observed, quorum, default);
    }
}
