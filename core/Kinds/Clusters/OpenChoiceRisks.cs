using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rules;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>Rates a change that makes a cluster ephemeral or opens it. Pure.</summary>
internal static class OpenChoiceRisks
{
    public static IEnumerable<Hazard> Between(KafkaCluster previous, KafkaCluster cluster) =>
        FindLostVolumes(previous, cluster)
            .Select(cause => Hazard.Loss(cause, Approval.OfSetting("storage", "ephemeral")))
            .Concat(FindOpenings(previous.Spec, cluster.Spec).Select(cause => new Hazard(RiskClass.OpenAccess, cause)));

    private static List<string> FindLostVolumes(KafkaCluster previous, KafkaCluster cluster)
    {
        List<string> switches =
        [
            .. from pair in NodeGroup.PairByRole(previous, cluster)
            where pair is { Old.Role.Storage: not null, New.Role.Storage: null }
            select $"ephemeral storage for {pair.New.Path}",
        ];
        return switches.Count == 0 && HasPersistentBroker(previous) && !HasPersistentBroker(cluster)
            ? ["the move of all records to brokers with ephemeral storage"]
            : switches;
    }

    private static bool HasPersistentBroker(KafkaCluster cluster) =>
        Array.Exists(NodeGroup.BrokerPools(cluster), pool => pool.Role is { Replicas: > 0, Storage: not null });

    private static IEnumerable<string> FindOpenings(KafkaClusterSpec previous, KafkaClusterSpec spec)
    {
        if (previous.InternalTls && !spec.InternalTls)
            yield return "internalTls true → false";
        if (previous.Authorization is not null && spec.Authorization is null)
            yield return "the end of authorization";

        List<Listener> oldListeners = [.. previous.EffectiveListeners];
        foreach (var listener in spec.EffectiveListeners)
        {
            var old = oldListeners.Find(other => other.Name == listener.Name);
            if (!listener.Tls && (old?.Tls ?? oldListeners.TrueForAll(other => other.Tls)))
                yield return $"clear text on listener {listener.Name}";
            if (listener.Authentication is null && !WasAnonymous(listener, old, oldListeners))
                yield return $"anonymous clients on listener {listener.Name}";
        }
    }

    /// <summary>Returns whether the clients that can reach a listener could already connect anonymously.</summary>
    private static bool WasAnonymous(Listener listener, Listener? old, List<Listener> oldListeners) =>
        old?.Authentication is null
        && oldListeners.Exists(other =>
            other.Authentication is null && (listener.Type == ListenerType.Internal || other.Type == listener.Type)
        );
}
