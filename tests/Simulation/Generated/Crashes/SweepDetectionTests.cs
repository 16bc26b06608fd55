using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>
/// Proves that the sweep detects each class of bugs. Each bug is harmless in a run without faults, and is added to the
/// worker's ports in a workload that deletes a topic and creates it again.
/// </summary>
public sealed class SweepDetectionTests
{
    private const string Topic = "orders.v1";

    private static readonly ResourceKey Cluster = ResourceKey.Of(KafkaCluster.KindName, "streaming", "orders");

    [Fact]
    [Trait("Category", "Soak")]
    public void Crash_reveals_a_cleanup_that_is_remembered_only_in_memory()
    {
        var causes = Sweep<Fault.CrashAfter>(ports => ports with { Kafka = new MarkingKafka(ports.Kafka) });

        Assert.Contains("the final state differs in principal", causes);
    }

    [Fact]
    public void Old_caches_reveal_a_deletion_that_trusts_a_watch_event()
    {
        var causes = Sweep<Fault.CachesGoBack>(DeleteTopicsOnWatchEvents);

        Assert.Contains("more of delete topic", causes);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void Old_Kafka_metadata_reveals_a_deletion_that_trusts_a_broker()
    {
        var recreation = WrittenWorkloads.TopicRecreation;
        var creation = recreation with { Setup = [recreation.Step], Step = recreation.Next!, Next = null };

        var causes = Sweep<Fault.KafkaGoesBack>(
            ports => ports with { Kafka = new ClearingKafka(ports.Kafka) },
            creation
        );

        Assert.Contains("more of delete topic", causes);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void Hidden_events_reveal_a_deletion_that_depends_on_a_watch_event()
    {
        var causes = Sweep<Fault.HiddenEvents>(ports =>
            DeleteTopicsOnWatchEvents(ports) with
            {
                Kafka = new NeverDeletingKafka(ports.Kafka),
            }
        );

        Assert.Contains("fewer of delete topic", causes);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void Fault_whose_write_does_not_occur_fails()
    {
        var sweep = new WorkloadSweep(WrittenWorkloads.TopicRecreation);
        var write = sweep.Writes[^1].Write with { Occurrence = 99 };

        var failure = Assert.Single(sweep.Run(new Fault.CrashAfter(write)).Failures);

        Assert.Equal("the write of the fault did not occur", failure.Cause);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void Erased_conditions_reveal_a_deletion_that_only_a_condition_prevents()
    {
        var sweep = new WorkloadSweep(BlockedWorkloads.GuardedRemoval with { Bug = DeleteUnblockedTopics });

        var failures = FaultPoints.PlanErasures(sweep.Writes).SelectMany(fault => sweep.Run(fault).Failures);

        Assert.Contains("more of delete topic", failures.Select(failure => failure.Cause));

        static ProcessPorts DeleteUnblockedTopics(string process, ProcessPorts ports) =>
            process == ControlledProcess.Worker
                ? ports with
                {
                    Kubernetes = new ConditionTrustingKubernetes(ports.Kubernetes, ports.Kafka.For(Cluster)),
                }
                : ports;
    }

    /// <summary>Returns the causes of the failures lazily, so that the sweep ends at the first match.</summary>
    private static IEnumerable<string> Sweep<TFault>(Func<ProcessPorts, ProcessPorts> bug, Workload? workload = null)
        where TFault : Fault
    {
        var sweep = new WorkloadSweep(
            (workload ?? WrittenWorkloads.TopicRecreation) with
            {
                Bug = (process, ports) => process == ControlledProcess.Worker ? bug(ports) : ports,
            }
        );
        return sweep
            .PlanFaults()
            .OfType<TFault>()
            .SelectMany(fault => sweep.Run(fault).Failures)
            .Select(failure => failure.Cause);
    }

    private static ProcessPorts DeleteTopicsOnWatchEvents(ProcessPorts ports) =>
        ports with
        {
            Kubernetes = new EdgeTriggeredKubernetes(ports.Kubernetes, ports.Kafka.For(Cluster)),
        };

    private sealed class EdgeTriggeredKubernetes(IKubernetesApi inner, IKafkaAdmin kafka)
        : DelegatingKubernetesApi(inner)
    {
        public override async IAsyncEnumerable<WatchEvent> WatchAsync(
            ResourceType type,
            string? @namespace,
            string? labelSelector,
            string resourceVersion,
            [EnumeratorCancellation] CancellationToken cancellationToken
        )
        {
            var changes = base.WatchAsync(type, @namespace, labelSelector, resourceVersion, cancellationToken);
            await foreach (var change in changes)
            {
                if (type == ResourceKinds.Topics && change.Type == WatchEventType.Deleted)
                    await kafka.DeleteTopicAsync(Topic, cancellationToken);
                yield return change;
            }
        }
    }

    /// <summary>Replaces the requests of one operation.</summary>
    private abstract class BuggyKafka(IKafkaAdminProvider inner, string operation) : IKafkaAdminProvider
    {
        public IKafkaAdmin For(ResourceKey cluster) => new Admin(inner.For(cluster), operation, this);

        protected abstract Task<T> ReplaceAsync<T>(IKafkaAdmin admin, Func<Task<T>> send);

        private sealed class Admin(IKafkaAdmin inner, string operation, BuggyKafka bug) : DelegatingKafkaAdmin
        {
            protected override Task<T> CallAsync<T>(
                KafkaCall call,
                Func<IKafkaAdmin, Task<T>> invoke,
                CancellationToken cancellationToken
            ) => call.Operation == operation ? bug.ReplaceAsync(inner, () => invoke(inner)) : invoke(inner);
        }
    }

    /// <summary>Sets a quota during a deletion, and removes it only if the topic still existed.</summary>
    private sealed class MarkingKafka(IKafkaAdminProvider inner) : BuggyKafka(inner, "delete-topic")
    {
        protected override async Task<T> ReplaceAsync<T>(IKafkaAdmin admin, Func<Task<T>> send)
        {
            var entity = new QuotaEntity { User = new QuotaName("invoices") };
            await admin.SetQuotaAsync(entity, QuotaLimits.None with { ProducerByteRate = 1 }, default);
            var existed = await send();
            if (existed is true)
                await admin.SetQuotaAsync(entity, QuotaLimits.None, default);
            return existed;
        }
    }

    /// <summary>Clears the remains of a topic before it creates the topic.</summary>
    private sealed class ClearingKafka(IKafkaAdminProvider inner) : BuggyKafka(inner, "create-topic")
    {
        protected override async Task<T> ReplaceAsync<T>(IKafkaAdmin admin, Func<Task<T>> send)
        {
            await admin.DeleteTopicAsync(Topic, default);
            return await send();
        }
    }

    private sealed class NeverDeletingKafka(IKafkaAdminProvider inner) : BuggyKafka(inner, "delete-topic")
    {
        protected override Task<T> ReplaceAsync<T>(IKafkaAdmin admin, Func<Task<T>> send) =>
            Task.FromResult(default(T)!);
    }

    /// <summary>Deletes a removed topic as soon as no condition reports its block.</summary>
    private sealed class ConditionTrustingKubernetes(IKubernetesApi inner, IKafkaAdmin kafka)
        : DelegatingKubernetesApi(inner)
    {
        public override async IAsyncEnumerable<WatchEvent> WatchAsync(
            ResourceType type,
            string? @namespace,
            string? labelSelector,
            string resourceVersion,
            [EnumeratorCancellation] CancellationToken cancellationToken
        )
        {
            var changes = base.WatchAsync(type, @namespace, labelSelector, resourceVersion, cancellationToken);
            await foreach (var change in changes)
            {
                if (
                    change.Object is { } live
                    && live.At("status", "removal") is not null
                    && !live.IsConditionTrue("Blocked")
                )
                    await kafka.DeleteTopicAsync(Topic, cancellationToken);
                yield return change;
            }
        }
    }
}
