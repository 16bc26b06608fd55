using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>The audit log distinguishes a request that was withdrawn from one that was fulfilled.</summary>
public sealed class CanceledRequestTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";
    private const string Spec = $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 4, {Storage}}}";

    [Fact]
    public void Drain_that_is_withdrawn_after_its_first_batch_is_not_recorded_as_applied() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            await cluster.CreateTopicAsync("events", partitions: 400, replicas: 3);
            await cluster.AnnotateAsync(ClusterRequest.Rebalance.Annotation, "drain=1");
            await cluster.WaitUntilAsync(() => cluster.Moves.Any());

            await cluster.AnnotateAsync(ClusterRequest.Rebalance.Annotation, "");
            await cluster.WaitAsync(minutes: 5);

            Assert.NotEmpty(cluster.Kafka.TopicsOn(1));
            var outcome = Assert.IsType<PlatformEvent.ChangeSuperseded>(OutcomeOf(cluster, ClusterRequest.Rebalance));
            Assert.True(outcome.IsCanceled);
            Assert.NotEmpty(outcome.Effects!.Value);
            await cluster.AssertConvergesAsync();
        });

    [Fact]
    public void Waiting_replacement_that_is_withdrawn_is_recorded_as_canceled() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "1000");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("to have the metadata log"));

            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "");
            await cluster.AssertConvergesAsync();

            var outcome = Assert.IsType<PlatformEvent.ChangeSuperseded>(OutcomeOf(cluster, ClusterRequest.Replace));
            Assert.True(outcome.IsCanceled);
        });

    [Fact]
    public void Request_that_is_withdrawn_before_a_worker_has_seen_it_is_recorded_as_canceled() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            cluster.Platform.Environment.LateKind = "KafkaCluster";
            await cluster.AnnotateAsync(ClusterRequest.Rebalance.Annotation, "drain=1");
            await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(10));
            await cluster.Platform.CauseAsync(
                new Incident.ResourceAnnotated(OperatedCluster.Key, ClusterRequest.Rebalance.Annotation, null)
            );

            cluster.Platform.Environment.LateKind = null;
            await cluster.WaitAsync(minutes: 2);

            var outcome = Assert.IsType<PlatformEvent.ChangeSuperseded>(OutcomeOf(cluster, ClusterRequest.Rebalance));
            Assert.True(outcome.IsCanceled);
        });

    [Theory]
    [InlineData("gitopskafka.io/rebalance", "drain=1", "rebalance")]
    [InlineData("gitopskafka.io/replace", "1:ticket-17", "replacement")]
    public void Fulfilled_request_is_recorded_as_applied(string annotation, string value, string type) =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            await cluster.AnnotateAsync(annotation, value);
            await cluster.WaitUntilAsync(() => cluster.Live.Annotation(annotation) is null);
            await cluster.AssertConvergesAsync();

            var request = ClusterRequest.All.Single(request => request.Name == type);
            Assert.IsType<PlatformEvent.ChangeApplied>(OutcomeOf(cluster, request));
        });

    private static PlatformEvent OutcomeOf(OperatedCluster cluster, OperationType request)
    {
        var events = cluster.Platform.Events;
        var id = events
            .OfType<PlatformEvent.ChangeRequested>()
            .Last(change => change.Deltas.Any(delta => delta.Path == request.Path))
            .ChangeId;
        return events.Single(data =>
            data switch
            {
                PlatformEvent.ChangeApplied applied => applied.ChangeId == id,
                PlatformEvent.ChangeUnchanged unchanged => unchanged.ChangeId == id,
                PlatformEvent.ChangeSuperseded superseded => superseded.ChangeId == id,
                _ => false,
            }
        );
    }
}
