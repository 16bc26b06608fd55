namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Stores the client quotas of one cluster. They have no effect, because the simulation has no clients. Guarded by the
/// cluster's lock.
/// </summary>
internal sealed class SimulatedQuotas
{
    public ImmutableDictionary<QuotaEntity, QuotaLimits> All { get; private set; } =
        ImmutableDictionary<QuotaEntity, QuotaLimits>.Empty;

    /// <summary>The users that have a quota regardless of the client id.</summary>
    public IEnumerable<string> Users =>
        All
            .Keys.Where(entity => entity is { User.Value: not null, ClientId: null })
            .Select(entity => entity.User!.Value!);

    /// <summary>Whether every write is denied, as by a broken authorizer.</summary>
    public bool AreWritesDenied { get; set; }

    public bool Set(QuotaEntity entity, QuotaLimits limits)
    {
        if (AreWritesDenied)
            throw TopicRules.Rejection("Cluster authorization failed.");
        var (isClientEntity, isIpEntity) = (entity is not { User: null, ClientId: null }, entity.Ip is not null);
        if (isClientEntity == isIpEntity)
            throw TopicRules.Rejection(
                isClientEntity
                    ? "Invalid quota entity combination, IP entity should not be combined with User or ClientId"
                    : "Invalid empty client quota entity"
            );
        if (limits with { ConnectionCreationRate = null } != (isClientEntity ? limits : QuotaLimits.None))
            throw TopicRules.Rejection("Invalid configuration key");
        if (
            limits
            is { ProducerByteRate: <= 0 }
                or { ConsumerByteRate: <= 0 }
                or { RequestPercentage: <= 0 }
                or { ControllerMutationRate: <= 0 }
                or { ConnectionCreationRate: <= 0 }
        )
            throw TopicRules.Rejection("Quota must be greater than 0");
        All = limits == QuotaLimits.None ? All.Remove(entity) : All.SetItem(entity, limits);
        return true;
    }

    /// <summary>Discards the state when the cluster and its metadata are deleted.</summary>
    public void Reset() => All = All.Clear();
}
