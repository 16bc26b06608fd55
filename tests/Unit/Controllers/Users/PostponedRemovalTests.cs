using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Users;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Controllers.Users;

/// <summary>Tests the result of a removal that has waited for its cluster and is no longer needed.</summary>
public sealed class PostponedRemovalTests
{
    private readonly UserFixture _fixture = new();

    [Theory]
    [InlineData(OperationPhase.Waiting, OperationPhase.Withdrawn)]
    [InlineData(OperationPhase.Running, OperationPhase.Unconfirmed)]
    public void Removal_is_withdrawn_only_before_its_start(OperationPhase phase, OperationPhase result) =>
        _fixture.Run(async () =>
        {
            await using var worker = _fixture.CreateWorker();
            var cluster = ResourceKey.Of("KafkaCluster", "streaming", "deleted");
            var record = new KafkaOperation
            {
                Spec = new KafkaOperationSpec
                {
                    Type = UserOperations.Removal.Name,
                    Server = cluster.Name,
                    Target = "checkout",
                    Request = "uid",
                    Description = $"remove user checkout from {cluster}",
                    Resource = $"{ResourceKinds.ResourceOf(UserFixture.User)}",
                    Parent = $"{cluster}",
                    Cause = "automatic",
                },
            };
            var operation = new TrackedOperation(worker.GetRequiredService<OperationStore>(), record);
            await operation.SaveAsync(record.Status with { Phase = phase }, default);
            var cached = UncachedObserver.ToObservedState([], [ResourceKinds.Clusters, ResourceKinds.Users]);

            await worker.GetRequiredService<PostponedRemovals>().ContinueAsync(operation, cached, default);

            Assert.Equal(result, operation.Status.Phase);
        });
}
