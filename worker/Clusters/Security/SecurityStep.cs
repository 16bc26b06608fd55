using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Clusters.Operations;
using GitOpsKafka.Worker.Deletions;
using static GitOpsKafka.Core.Kinds.Clusters.Security.SecurityPhase;

namespace GitOpsKafka.Worker.Clusters.Security;

/// <summary>
/// Starts the next phase of a security change when all nodes run the current one. It keeps no state, so the worker can
/// be killed at any point.
/// </summary>
internal sealed class SecurityStep(
    ClusterReader reader,
    SecurityWriter writer,
    OpenAclWriter openAcls,
    CertificateCleanupStep certificates,
    IDeclaredUsers users,
    ClusterOperations operations,
    WriteGate gate,
    TimeProvider time
) : IClusterStep
{
    /// <summary>The other processes resolve the internal listener again within half of this time.</summary>
    private static readonly TimeSpan ClientSwitchTime = TimeSpan.FromMinutes(1);

    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.ConvertSecurity>()?.Conversion is not { } conversion)
            return new ClusterStepResult.Continue();

        // A paused rolling restart lets the later steps run.
        if (!run.Nodes.IsSettled || run.Change!.Effects.Any(IsUnfinishedWork))
            return new ClusterStepResult.Wait($"the nodes to complete the security phase {conversion.Phase}");
        try
        {
            if (await FindWaitReasonAsync(run, conversion, cancellationToken) is { } reason)
                return new ClusterStepResult.Wait(reason);
            if (
                conversion.AwaitsEnforcement
                && await operations.StartFinalizationAsync(run, SecurityPlanning.Target, cancellationToken) is { } wait
            )
                return wait;
            await PrepareAsync(run, conversion, cancellationToken);
        }
        catch (ServerApiException failure)
        {
            return new ClusterStepResult.Wait($"Kafka to respond ({failure.Message})");
        }

        return await writer.AdvanceAsync(run, conversion, cancellationToken);
    }

    private static bool IsUnfinishedWork(Effect effect) =>
        effect
            is ClusterEffect.RestartNodes
                or ClusterEffect.ChangeVoters
                or ClusterEffect.SplitNodes
                or Effect.ApplyObject
                or Effect.ReplaceObject;

    /// <returns>A phrase that follows "waiting for"; null if the next phase can begin.</returns>
    private async Task<string?> FindWaitReasonAsync(
        ClusterRun run,
        SecurityConversion conversion,
        CancellationToken cancellationToken
    )
    {
        if (conversion.Next is not { } next)
            return null;
        var (record, current) = (conversion.Record, InternalListener.ForVoters(conversion.Phase)[0]);
        if (
            InternalListener.ForVoters(record.Previous)[0].Port != current.Port
            && time.GetUtcNow() - record.Since < ClientSwitchTime
        )
            return "the backups and the other clients of the internal listener to use its new port";

        if ((conversion.Phase, next) is (Permissive, AllowingEveryone))
            return await FindAclWaitReasonAsync(run.Cluster, cancellationToken);

        var listener = InternalListener.ForVoters(next)[0];
        if (listener.Port == current.Port)
            return null;

        // A voter crashes if it switches before the leader knows the new listener.
        var health = await reader.QueryHealthAsync(run.Cluster, run.Observed, cancellationToken);
        return
            health.Quorum is Observed<QuorumView>.Known { Value: var quorum }
            && quorum.Voters.All(voter => quorum.Listeners.GetValueOrDefault(voter.Id, []).Contains(listener.Name))
            ? null
            : $"the quorum to report the listener {listener.Name} for each voter";
    }

    /// <summary>
    /// A broker without an authorizer does not show the ACLs that a user must remove. A voter keeps its authorizer longer
    /// than the open ACLs, so any other ACL would deny its clients.
    /// </summary>
    private async Task<string?> FindAclWaitReasonAsync(KafkaCluster cluster, CancellationToken cancellationToken)
    {
        if (users.FindChanging(cluster.Key) is { } user)
            return $"the change of {user}";
        return await openAcls.FindOtherHolderAsync(cluster.Key, cancellationToken) is { } holder
            ? $"the ACLs of user {holder} to be removed, because they would deny other clients during the restarts"
            : null;
    }

    private async Task PrepareAsync(ClusterRun run, SecurityConversion conversion, CancellationToken cancellationToken)
    {
        switch (conversion.Phase, conversion.Next)
        {
            case (_, Permissive):
                // Git may have reverted the removal of the authorizer since this change was requested.
                if (conversion.Phase == Enforced)
                    await gate.RequireAsync(EffectClass.Irreversible, cancellationToken);
                await openAcls.AddAsync(run.Cluster.Key, cancellationToken);
                run.RecordOnce("allow every client everything");
                break;
            case (AllowingEveryone, _) or (Permissive, Enforced) or (Enforced, null):
                // Git may have reverted the authorization since this change was requested.
                if (conversion.AwaitsEnforcement)
                    await gate.RequireAsync(EffectClass.Irreversible, cancellationToken);
                await openAcls.RemoveAsync(run.Cluster.Key, cancellationToken);
                run.RecordOnce("remove the ACLs that allow every client everything");
                break;
            case (Plaintext, null):
                var group = CertificateSecrets.OperatorGroupName(run.Cluster.Key.Name);
                await certificates.DeleteAsync(run, group, cancellationToken);
                break;
        }
    }
}
