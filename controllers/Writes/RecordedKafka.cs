using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Controllers.Writes;

/// <summary>Passes every write to Kafka through the <see cref="WriteRecorder"/>. Thread-safe.</summary>
internal sealed class RecordedKafka(IKafkaAdminProvider inner, WriteRecorder recorder) : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => new Admin(inner.For(cluster), cluster, recorder);

    public ISchemaRegistry ForRegistry(ResourceKey registry) => inner.ForRegistry(registry);

    private sealed class Admin(IKafkaAdmin inner, ResourceKey cluster, WriteRecorder recorder) : DelegatingKafkaAdmin
    {
        public override Task AlterTopicConfigAsync(
            string name,
            IReadOnlyDictionary<string, string?> changes,
            CancellationToken cancellationToken
        ) =>
            Describe(() => $"configure topic {name}: {KeysOf(changes)}")
                .AlterTopicConfigAsync(name, changes, cancellationToken);

        public override Task AlterBrokerConfigAsync(
            int? broker,
            IReadOnlyDictionary<string, string?> changes,
            CancellationToken cancellationToken
        ) =>
            Describe(() => $"configure {(broker is null ? "all brokers" : $"broker {broker}")}: {KeysOf(changes)}")
                .AlterBrokerConfigAsync(broker, changes, cancellationToken);

        public override Task SetLoggersAsync(
            BrokerView node,
            IReadOnlyDictionary<string, string> levels,
            CancellationToken cancellationToken
        ) =>
            Describe(() =>
                    $"set {Print.Count(levels.Count, "logger")} of node {node.Id} to "
                    + $"{string.Join(", ", levels.Values.Distinct())}"
                )
                .SetLoggersAsync(node, levels, cancellationToken);

        public override Task ReloadCertificatesAsync(
            int broker,
            string listener,
            CancellationToken cancellationToken
        ) =>
            Describe(() => $"reload the certificates of broker {broker}")
                .ReloadCertificatesAsync(broker, listener, cancellationToken);

        public override Task<ImmutableArray<PartitionError>> ReassignAsync(
            IReadOnlyCollection<PartitionPlacement> placements,
            CancellationToken cancellationToken
        ) =>
            Describe(() => $"reassign {string.Join(", ", placements.Select(placement => placement.Partition))}")
                .ReassignAsync(placements, cancellationToken);

        public override Task<ImmutableArray<PartitionError>> ElectPreferredLeadersAsync(
            IReadOnlyCollection<PartitionId>? partitions,
            CancellationToken cancellationToken
        ) =>
            Describe(() =>
                    partitions is null
                        ? "elect all preferred leaders"
                        : $"elect the preferred leaders of {string.Join(", ", partitions)}"
                )
                .ElectPreferredLeadersAsync(partitions, cancellationToken);

        public override Task RemoveAclsAsync(
            string user,
            IReadOnlyCollection<AclBinding> acls,
            CancellationToken cancellationToken
        ) =>
            Describe(() => $"remove the ACLs of user {user}: {string.Join("; ", acls)}")
                .RemoveAclsAsync(user, acls, cancellationToken);

        public override Task SetQuotaAsync(
            QuotaEntity entity,
            QuotaLimits limits,
            CancellationToken cancellationToken
        ) =>
            Describe(() =>
                {
                    var clients = entity is { User.Value: { } user, ClientId: null }
                        ? $"user {user}"
                        : entity.Describe();
                    return limits == QuotaLimits.None
                        ? $"remove the quotas of {clients}"
                        : $"set the quotas of {clients} to {limits}";
                })
                .SetQuotaAsync(entity, limits, cancellationToken);

        /// <summary>Describes a write by its operation and its target, such as <c>add voter 1001</c>.</summary>
        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) =>
            call.IsWrite
                ? RecordAsync(
                    call,
                    $"{call.Operation.Replace('-', ' ')} {call.Target}".TrimEnd(),
                    invoke,
                    cancellationToken
                )
                : invoke(inner);

        public Task<T> RecordAsync<T>(
            KafkaCall call,
            string description,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) =>
            recorder.RecordAsync(
                new ServerWrite(cluster, call.Operation, description),
                () => invoke(inner),
                cancellationToken
            );

        private static string KeysOf(IReadOnlyDictionary<string, string?> changes) =>
            string.Join(
                ", ",
                changes
                    .OrderBy(change => change.Key, StringComparer.Ordinal)
                    .Select(change => $"{(change.Value is null ? "remove" : "set")} {change.Key}")
            );

        /// <summary>Returns a client for one write. A change needs no description, so none is built for it.</summary>
        private IKafkaAdmin Describe(Func<string> describe) =>
            WriteScope.Current is { IsChange: true } ? inner : new DescribedWrite(this, describe());
    }

    private sealed class DescribedWrite(Admin admin, string description) : DelegatingKafkaAdmin
    {
        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => admin.RecordAsync(call, description, invoke, cancellationToken);
    }
}
