using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class StatusRecordTests
{
    private readonly SimulatedPlatform _platform = new();

    private StatusWriter Writer => new(_platform.Api, _platform.Clock, acceptances: new Acceptances(_platform.Clock));

    [Fact]
    public void Status_from_an_outdated_cache_neither_removes_nor_restores_a_record() =>
        _platform.Run(async () =>
        {
            var created = await CreateAsync();
            var pending = await Writer.WriteRecordAsync(created, PendingSettings.Field, _ => true, default);

            await Writer.WriteAsync(created, new KafkaClusterStatus { ReadyBrokers = 1 }, default);
            Assert.Equal((true, 1), await ReadAsync(created));

            await Writer.WriteRecordAsync(pending, PendingSettings.Field, _ => null, default);
            Assert.Equal((false, 1), await ReadAsync(created));

            await Writer.WriteAsync(
                pending,
                new KafkaClusterStatus { ReadyBrokers = 2, ConfigPending = true },
                default
            );
            Assert.Equal((false, 2), await ReadAsync(created));
        });

    [Fact]
    public void Record_is_not_written_to_a_recreated_resource() =>
        _platform.Run(async () =>
        {
            var deleted = await CreateAsync();
            await _platform.Api.RemoveFinalizerAsync(deleted, "gitopskafka.io/teardown", default);
            await _platform.Api.DeleteAsync(deleted.Key, deleted.Uid, default);
            await CreateAsync();

            var failure = await Assert.ThrowsAsync<KubernetesApiException>(() =>
                Writer.WriteRecordAsync(deleted, PendingSettings.Field, _ => true, default)
            );

            Assert.True(failure.IsConflict);
        });

    private Task<KubeObject> CreateAsync() =>
        _platform.Api.ApplyAsync(World.Cluster().Manifest, new ApplyOptions("kubectl"), default);

    private async Task<(bool IsPending, int? ReadyBrokers)> ReadAsync(KubeObject resource)
    {
        var live = (await _platform.Api.GetAsync(resource.Key, default))!;
        return (PendingSettings.Exist(live), live.Status.Number("readyBrokers"));
    }
}
