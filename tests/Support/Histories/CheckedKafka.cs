using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Checks the Kafka requests of a process against the invariants.</summary>
internal sealed class CheckedKafka(IKafkaAdminProvider inner, WriteInvariants invariants, string process)
    : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) =>
        new Admin(inner.For(cluster), (topic, isDelete) =>
            invariants.CheckTopicWrite(process, cluster, topic, isDelete)
        );

    public ISchemaRegistry ForRegistry(ResourceKey registry) => inner.ForRegistry(registry);

    private sealed class Admin(IKafkaAdmin inner, Action<string, bool> checkWrite) : DelegatingKafkaAdmin
    {
        /// <summary>
        /// Skips the check for a replication throttle and for the <c>min.insync.replicas</c> that is set with it,
        /// because neither counts as a change to the topic.
        /// </summary>
        public override Task AlterTopicConfigAsync(
            string name,
            IReadOnlyDictionary<string, string?> changes,
            CancellationToken cancellationToken
        ) =>
            changes.Keys.Any(ManagedSettings.IsManagedTopicSetting)
                ? inner.AlterTopicConfigAsync(name, changes, cancellationToken)
                : base.AlterTopicConfigAsync(name, changes, cancellationToken);

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        )
        {
            if (call.Operation is "create-topic" or "alter-topic" or "add-partitions" or "delete-topic")
                checkWrite(call.Target, call.Operation == "delete-topic");
            return invoke(inner);
        }
    }
}
