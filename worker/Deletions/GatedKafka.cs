using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// Passes the destructive writes to Kafka and to registries through the <see cref="DeletionGate"/>. Thread-safe.
/// </summary>
internal sealed class GatedKafka(IKafkaAdminProvider inner, DeletionGate gate) : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => new Admin(inner.For(cluster), cluster, gate);

    public ISchemaRegistry ForRegistry(ResourceKey registry) =>
        new GatedRegistry(inner.ForRegistry(registry), registry, gate);

    private sealed class Admin(IKafkaAdmin inner, ResourceKey cluster, DeletionGate gate) : DelegatingKafkaAdmin
    {
        private static DateTimeOffset? ConfirmedAt => WriteScope.Current?.Run?.ConfirmedAt;

        public override async Task<bool> DeleteTopicAsync(string name, CancellationToken cancellationToken)
        {
            var target = new Destruction(DestructibleType.Topic, name, cluster);
            await gate.RequireAsync(target, cancellationToken);
            // The gate may have waited for the reconciler, and the query may wait for Kafka. The gate comes last.
            if (WriteScope.Current?.Run is DeleteRun run && Removals.Of(run.Live)?.ObjectId is not null)
            {
                if (await RecreatedTopics.IsRecreatedAsync(inner, run.Live, name, cancellationToken))
                    throw new DeletionDeniedException($"{target}", "it was recreated", new StepResult.Replan());
                await gate.RequireAsync(target, cancellationToken);
            }

            return await inner.DeleteTopicAsync(name, cancellationToken);
        }

        public override async Task<bool> RemovePasswordAsync(string user, CancellationToken cancellationToken)
        {
            await gate.RequireAsync(new Destruction(DestructibleType.Credential, user, cluster), cancellationToken);
            return await inner.RemovePasswordAsync(user, cancellationToken);
        }

        public override async Task AlterTopicConfigAsync(
            string name,
            IReadOnlyDictionary<string, string?> changes,
            CancellationToken cancellationToken
        )
        {
            var confirmedBefore = ConfirmedAt;
            await gate.RequireForConfigAsync(name, cancellationToken);
            gate.RequireForSettings(changes.Keys);
            if (ConfirmedAt != confirmedBefore && changes.ContainsKey(MoveThrottle.MinInSyncReplicas))
                await RequireInSyncReplicasAsync(name, cancellationToken);
            await inner.AlterTopicConfigAsync(name, changes, cancellationToken);
        }

        public override async Task AlterBrokerConfigAsync(
            int? broker,
            IReadOnlyDictionary<string, string?> changes,
            CancellationToken cancellationToken
        )
        {
            gate.RequireForSettings(changes.Keys);
            await inner.AlterBrokerConfigAsync(broker, changes, cancellationToken);
        }

        public override async Task IncreasePartitionsAsync(string name, int count, CancellationToken cancellationToken)
        {
            await gate.RequireConfirmationAsync(cancellationToken);
            await inner.IncreasePartitionsAsync(name, count, cancellationToken);
        }

        public override async Task UpgradeFeaturesAsync(
            IReadOnlyDictionary<string, int> levels,
            bool validateOnly,
            CancellationToken cancellationToken
        )
        {
            if (!validateOnly)
                await gate.RequireForAsync(EffectClass.Irreversible, cancellationToken);
            await inner.UpgradeFeaturesAsync(levels, validateOnly, cancellationToken);
        }

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(inner);

        /// <summary>
        /// A new <c>min.insync.replicas</c> leaves a partition without an in-sync replica offline for good. The
        /// controller has ruled that out, but a broker may have stopped while the gate waited for the reconciler.
        /// </summary>
        private async Task RequireInSyncReplicasAsync(string topic, CancellationToken cancellationToken)
        {
            var views = await inner.DescribeTopicsAsync([topic], cancellationToken);
            if (views.Values.SelectMany(view => view.Partitions).Any(partition => partition.InSyncReplicas.IsEmpty))
                throw new DeletionDeniedException(
                    $"the eligible leader replicas of topic {topic}",
                    "a partition has no in-sync replica",
                    new StepResult.Replan()
                );
        }
    }
}
