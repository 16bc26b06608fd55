namespace GitOpsKafka.Core.Balancing.Moves;

/// <summary>An effect that moves replicas between brokers.</summary>
public interface IReplicaMoveEffect
{
    /// <summary>The remaining moves; null while the replica placement is unknown.</summary>
    MovePlan? Plan { get; }
}
