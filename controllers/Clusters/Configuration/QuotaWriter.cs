using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Observers.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Quotas;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Configuration;

/// <summary>
/// Performs the <see cref="SetClientQuota"/> effects of a change. It records each entity before it sets the quota, so
/// that a crash leaves none behind. Thread-safe.
/// </summary>
internal sealed class QuotaWriter(IKafkaAdminProvider kafka, IKubernetesApi kubernetes)
{
    /// <param name="change">The plan without Kafka, which shows no drift.</param>
    public static bool HasWork(ChangeRun run, Change? change) =>
        run.Requests<SetClientQuota>() || change?.Effects.OfType<SetClientQuota>().Any() == true;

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
        var states = ManagedQuotas.Of(live);
        // Drift stays drift until it is reverted, so its record does not change.
        var recorded = due.FindAll(quota => !quota.IsDrift || run.Request.Operation != ChangeOperation.Restore);
        foreach (var quota in recorded.Where(quota => !quota.IsAdoption))
            states = states.SetItem(quota.Entity, ManagedQuotas.Pending);
        live = await RecordAsync(live, states, cancellationToken);

        var rejection = await SendAsync(run, due, cancellationToken);
        var actual = await kafka.For(run.Desired.Key).DescribeQuotasAsync(cancellationToken);
        foreach (var quota in recorded.Where(IsConfirmed))
            states = quota.IsRemoval
                ? states.Remove(quota.Entity)
                : states.SetItem(quota.Entity, ManagedQuotas.StateOf(quota.Limits));
        await RecordAsync(live, states, cancellationToken);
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

    private async Task<KubeObject> RecordAsync(
        KubeObject live,
        ImmutableDictionary<QuotaEntity, string> states,
        CancellationToken cancellationToken
    ) =>
        ViewEquality.AreEqual(ManagedQuotas.Of(live), states)
            ? live
            : await kubernetes.ApplyAsync(
                ManagedQuotas.ToPatch(live, states),
                ApplyOptions.WorkerPatch,
                cancellationToken
            );
}
