using GitOpsKafka.Clients.Observers.Clusters;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;

namespace GitOpsKafka.Worker.Clusters.Configuration;

/// <summary>
/// Performs the <see cref="SetClientQuota"/> effects of a change. It records each entity before it sets the quota, so
/// that a crash leaves none behind. Thread-safe.
/// </summary>
internal sealed class QuotaWriter(IKafkaAdminProvider kafka, StatusWriter status)
{
    /// <param name="change">The plan without Kafka, which shows no drift.</param>
    public static bool HasWork(ChangeRun run, Change? change) =>
        run.Requests<SetClientQuota>() || change?.Effects.OfType<SetClientQuota>().Any() == true;

    /// <summary>Returns whether a change is about to replace a spec with quotas that the status does not list.</summary>
    public static bool LacksRecord(ChangeRun run, KubeObject? live) =>
        live is not null
        && QuotaPlanning.AreDeclaredIn(live)
        && ManagedQuotas.Of(live).IsEmpty
        && live.Annotation(MetadataKeys.DesiredHash) != run.Desired.Hash;

    /// <summary>Lists the quotas that a change removes. Call it before the manifest is applied.</summary>
    /// <returns>Whether it has changed the status.</returns>
    public async Task<bool> RecordRemovalsAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var view = await QuotaObserver.ReadAsync(kafka.For(run.Desired.Key), cancellationToken);
            if (run.Plan(observed.WithView(run.Desired.Key, view)) is not { Blocked: null } change)
                return false;
            var removals = change.Effects.OfType<SetClientQuota>().Where(quota => quota.IsRemoval).ToList();
            if (removals.Count > 0)
                await RecordAsync(
                    observed.Find(run.Resource.Key)!,
                    removals,
                    _ => ManagedQuotas.Pending,
                    cancellationToken
                );
            return removals.Count > 0;
        }
        catch (ServerApiException)
        {
            // The manifest may be what makes Kafka respond. A quota that cannot be compared stays.
            return false;
        }
    }

    /// <returns>A phrase that follows "waiting for"; null if Kafka has confirmed all quotas.</returns>
    /// <exception cref="ServerApiException">Kafka has rejected a request. The other quotas are set.</exception>
    public async Task<string?> WriteAsync(ChangeRun run, ObservedState observed, CancellationToken cancellationToken)
    {
        try
        {
            var view = await QuotaObserver.ReadAsync(kafka.For(run.Desired.Key), cancellationToken);
            if (observed.Find(run.Resource.Key) is not { } live || live.Status.ClusterId != view.ClusterId)
                return $"status.clusterId to match the cluster that responds ({view.ClusterId})";
            if (run.Plan(observed.WithView(run.Desired.Key, view)) is not { Blocked: null } change)
                return null;
            var due = change
                .Effects.OfType<SetClientQuota>()
                .Where(quota => !quota.IsDrift || run.MayRevert(quota))
                .ToList();
            return due.Count == 0 ? null : await ApplyAsync(run, live, due, cancellationToken);
        }
        catch (ServerApiException failure) when (!failure.IsRejection)
        {
            return $"Kafka to accept the quotas ({failure.Message})";
        }
    }

    private async Task<string?> ApplyAsync(
        ChangeRun run,
        KubeObject live,
        List<SetClientQuota> due,
        CancellationToken cancellationToken
    )
    {
        // Drift stays drift until it is reverted, so its record does not change.
        var recorded = due.FindAll(quota => !quota.IsDrift || run.Request.Operation != ChangeOperation.Restore);
        var pending = recorded.FindAll(quota => !quota.IsAdoption);
        live = await RecordAsync(live, pending, _ => ManagedQuotas.Pending, cancellationToken);

        var rejection = await SendAsync(run, due, cancellationToken);
        var actual = await kafka.For(run.Desired.Key).DescribeQuotasAsync(cancellationToken);
        await RecordAsync(live, recorded.FindAll(IsConfirmed), ConfirmedStateOf, cancellationToken);
        if (rejection is not null)
            throw rejection;
        return due.Find(quota => !IsConfirmed(quota)) is { } left
            ? $"the brokers to apply the change ({left.Describe()})"
            : null;

        bool IsConfirmed(SetClientQuota effect) =>
            (actual.GetValueOrDefault(effect.Entity) ?? QuotaLimits.None) == effect.Limits;
    }

    /// <summary>Also sends what the broker already lists, because the broker may be behind.</summary>
    /// <returns>The first rejection; null if there is none.</returns>
    private async Task<ServerApiException?> SendAsync(
        ChangeRun run,
        List<SetClientQuota> due,
        CancellationToken cancellationToken
    )
    {
        ServerApiException? first = null;
        foreach (var quota in due)
        {
            try
            {
                if (!quota.IsAdoption)
                    await kafka.For(run.Desired.Key).SetQuotaAsync(quota.Entity, quota.Limits, cancellationToken);
                run.RecordOnce(quota);
            }
            catch (ServerApiException rejection) when (rejection.IsRejection)
            {
                // A server that does not support an entity also rejects its removal.
                if (quota.Actual != quota.Limits)
                    first ??= rejection;
            }
        }

        return first;
    }

    private static string? ConfirmedStateOf(SetClientQuota quota) =>
        quota.IsRemoval ? null : ManagedQuotas.StateOf(quota.Limits);

    /// <summary>Keeps the other entries of the current record.</summary>
    /// <param name="stateOf">Returns null to remove the entry.</param>
    private Task<KubeObject> RecordAsync(
        KubeObject live,
        List<SetClientQuota> quotas,
        Func<SetClientQuota, string?> stateOf,
        CancellationToken cancellationToken
    )
    {
        return status.WriteRecordAsync(live, ManagedQuotas.Field, Update, cancellationToken);

        List<ManagedQuota> Update(KubeObject current)
        {
            var states = ManagedQuotas.Of(current);
            foreach (var quota in quotas)
                states = stateOf(quota) is { } state
                    ? states.SetItem(quota.Entity, state)
                    : states.Remove(quota.Entity);
            return ManagedQuotas.ToRecord(states);
        }
    }
}
