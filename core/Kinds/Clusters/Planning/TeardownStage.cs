namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>The stages in the deletion of a cluster. The member names appear in progress events.</summary>
public enum TeardownStage
{
    /// <summary>Nothing is deleted, because the cluster has deletion protection.</summary>
    Held,

    /// <summary>The garbage collector removes the owner references from the objects that are orphaned.</summary>
    Leaving,

    /// <summary>The brokers or the combined nodes terminate.</summary>
    Brokers,

    Controllers,

    /// <summary>The ZooKeeper servers terminate.</summary>
    Ensemble,

    /// <summary>The PVCs whose reclaim policy is Delete are deleted.</summary>
    Claims,

    /// <summary>The KafkaCluster itself can be deleted.</summary>
    Done,
}
